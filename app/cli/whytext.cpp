// SPDX-License-Identifier: MIT
#include "app/cli/whytext.h"

#include "app/cli/tr.h"
#include "app/support/console.h"
#include "raftcore/analysis/narration/citationtext.h"
#include "raftcore/analysis/narration/logtimes.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/diagnoser.h"
#include "raftcore/analysis/why/programruns.h"
#include "raftcore/analysis/why/questions.h"
#include "raftcore/scenario/library.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace cli {

namespace {

using ui::why::Reason;

// A reason without an event of its own is a fact of the state, which follows from the events so far.
QString sourceOf(const Reason& reason, const ui::why::Evidence& evidence)
{
    if (reason.experiment)
        return Tr::tr("a run that differs after event %1").arg(reason.experiment->change.fork);
    if (reason.event == 0)
        return Tr::tr("state after event %1").arg(evidence.state.n);
    return Tr::tr("event %1 at %2")
        .arg(QString::number(reason.event),
             ui::text::clock(evidence.timeOf(reason.event), raft::trace::logClockOf(evidence.store)));
}

QString linksOf(const Reason& reason)
{
    const QString lesson = Tr::tr("Lesson: raftarium --scenario %1")
                               .arg(QString::fromStdString(raft::scenario::numberOf(reason.lesson)));
    QStringList links{ui::text::citation(reason.citation)};
    if (reason.rule)
        links << Tr::tr("Rule: %1").arg(QString(ui::rules::title(*reason.rule)));
    links.removeAll(QString());
    return (links << lesson).join(u" · ");
}

QJsonValue textOrNull(const QString& text)
{
    return text.isEmpty() ? QJsonValue() : QJsonValue(text);
}

QJsonArray numbersJson(const std::vector<std::uint64_t>& numbers)
{
    QJsonArray all;
    for (const std::uint64_t number : numbers)
        all.append(static_cast<qint64>(number));
    return all;
}

QJsonValue placeJson(const std::optional<ui::why::program::CodePlace>& place)
{
    if (!place)
        return {};
    return QJsonObject{{QStringLiteral("file"), QString::fromStdString(place->file)},
                       {QStringLiteral("line"), static_cast<qint64>(place->line)},
                       {QStringLiteral("function"), QString::fromStdString(place->function)},
                       {QStringLiteral("path"), numbersJson(place->path)}};
}

QJsonValue experimentJson(const std::optional<ui::why::Experiment>& experiment)
{
    if (!experiment)
        return {};
    QJsonArray with;
    for (const raft::Rule rule : experiment->change.with)
        with.append(QString(ui::Text(toString(rule))));
    QJsonObject timers;
    const raft::cluster::TimerChange& changed = experiment->change.timers;
    for (const auto& [name, value] :
         {std::pair("heartbeatUs", changed.heartbeat), std::pair("electionTimeoutMinUs", changed.electionMin),
          std::pair("electionTimeoutMaxUs", changed.electionMax)}) {
        if (value != raft::Duration::zero())
            timers.insert(QLatin1String(name), static_cast<qint64>(value.count()));
    }
    return QJsonObject{{QStringLiteral("fork"), static_cast<qint64>(experiment->change.fork)},
                       {QStringLiteral("without"), numbersJson(experiment->change.without)},
                       {QStringLiteral("with"), with},
                       {QStringLiteral("timers"), timers}};
}

QJsonObject reasonJson(const Reason& reason)
{
    constexpr std::array weights{"plain", "blocks", "helps"};
    QJsonArray events;
    if (reason.event != 0)
        events.append(static_cast<qint64>(reason.event));
    return {
        {QStringLiteral("text"), QString(reason.sentence)},
        {QStringLiteral("weight"), QLatin1String(weights.at(static_cast<std::size_t>(reason.weight)))},
        {QStringLiteral("events"), events},
        {QStringLiteral("experiment"), experimentJson(reason.experiment)},
        {QStringLiteral("citation"), textOrNull(ui::text::citation(reason.citation))},
        {QStringLiteral("rule"), reason.rule ? textOrNull(ui::Text(toString(*reason.rule))) : QJsonValue()}};
}

} // namespace

QStringList answerLines(const ui::why::Answer& answer, const ui::why::Evidence& evidence)
{
    constexpr std::array marks{u'•', u'✕', u'✓'}; // as in the window
    QStringList lines;
    lines << answer.question.words << QString(answer.verdict).split(u'\n');
    for (const Reason& reason : answer.reasons) {
        const QString words =
            QStringLiteral("  %1 %2").arg(QChar(marks.at(static_cast<std::size_t>(reason.weight))),
                                          QString(reason.lesson.empty() ? reason.toText() : reason.sentence));
        if (reason.lesson.empty())
            lines << QStringLiteral("%1 [%2]").arg(words, sourceOf(reason, evidence));
        else
            lines << words << QStringLiteral("    ") + linksOf(reason);
    }
    if (!answer.help.isEmpty())
        lines << Tr::tr("What to do: %1").arg(QString(answer.help));
    if (!answer.limit.isEmpty())
        lines << QString(answer.limit).split(u'\n');
    for (QString& line : lines)
        line = app::console::oneLine(line);
    return lines;
}

QJsonArray findingsJson(const std::vector<ui::why::Finding>& findings)
{
    QJsonArray all;
    for (const ui::why::Finding& finding : findings) {
        ui::Text evidence;
        for (const ui::why::program::Claim& claim : finding.claims)
            ui::why::addSentence(evidence, claim.text);
        all.append(
            QJsonObject{{QStringLiteral("code"), QString::fromStdString(finding.code)},
                        {QStringLiteral("proven"), finding.isProven},
                        {QStringLiteral("seen"), finding.isSeen},
                        {QStringLiteral("node"), textOrNull(ui::text::of(finding.node))},
                        {QStringLiteral("alsoFound"), finding.isAlsoFound},
                        {QStringLiteral("place"), placeJson(finding.place)},
                        {QStringLiteral("events"), numbersJson(finding.events)},
                        {QStringLiteral("text"), QString(finding.text)},
                        {QStringLiteral("evidence"), textOrNull(evidence)},
                        {QStringLiteral("rule"),
                         finding.rule ? textOrNull(ui::Text(toString(*finding.rule))) : QJsonValue()},
                        {QStringLiteral("lesson"), textOrNull(QString::fromStdString(finding.lesson))}});
    }
    return all;
}

Diagnosis diagnose(const raft::trace::ClusterState& state, raft::Time now, const raft::trace::TraceStore& run,
                   const raft::index::RunIndex& index, ui::why::Memory* memory)
{
    const ui::why::Evidence evidence(state, now, run, index, memory);
    const ui::why::Answer answer = ui::why::diagnoser().answer(ui::why::aboutFailure(state, run), evidence);
    return {answer.findings, answerLines(answer, evidence).mid(1)};
}

void printDiagnosis(Terminal& terminal, const Diagnosis& diagnosis)
{
    terminal.line({});
    for (const QString& line : diagnosis.lines)
        terminal.line(line);
}

std::string answerJson(const ui::why::Answer& answer, const ui::why::Evidence& evidence)
{
    QJsonArray reasons;
    for (const Reason& reason : answer.reasons)
        reasons.append(reasonJson(reason));
    const QJsonObject all{{QStringLiteral("atUs"), static_cast<qint64>(evidence.playhead.count())},
                          {QStringLiteral("event"), static_cast<qint64>(evidence.state.n)},
                          {QStringLiteral("question"), QString(answer.question.words)},
                          {QStringLiteral("verdict"), QString(answer.verdict)},
                          {QStringLiteral("reasons"), reasons},
                          {QStringLiteral("findings"), findingsJson(answer.findings)},
                          {QStringLiteral("help"), textOrNull(answer.help)},
                          {QStringLiteral("limit"), textOrNull(answer.limit)}};
    return QJsonDocument(all).toJson().toStdString();
}

void tellWhyStuck(Terminal& terminal, const std::optional<ui::why::Question>& question,
                  const raft::trace::ClusterState& state, raft::Time now, const raft::trace::TraceStore& run)
{
    if (!question || terminal.isJson())
        return;
    const raft::index::RunIndex index = ui::indexOf(run);
    ui::why::Evidence evidence(state, now, run, index);
    evidence.prover = ui::why::proverFor(run);
    QStringList lines = answerLines(ui::why::diagnoser().answer(*question, evidence), evidence);
    lines.first() = Tr::tr("The run ended stuck. %1", "a question").arg(lines.first());
    for (const QString& line : std::as_const(lines))
        terminal.line(line);
}

} // namespace cli
