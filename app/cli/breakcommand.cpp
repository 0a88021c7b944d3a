// SPDX-License-Identifier: MIT
#include "app/cli/breakcommand.h"

#include "app/cli/commandfiles.h"
#include "app/cli/runoptions.h"
#include "app/cli/terminal.h"
#include "app/cli/tr.h"
#include "app/support/commandline.h"
#include "app/support/console.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/consensus/changedlines.h"
#include "raftcore/scenario/harm/verdict.h"
#include "raftcore/scenario/library.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace cli {

namespace {

QJsonValue harmJson(std::optional<raft::check::RealHarm> harm)
{
    using enum raft::check::RealHarm;
    if (!harm)
        return {};
    if (*harm == TwoLeaders)
        return QStringLiteral("two-leaders");
    return *harm == TwoCommands ? QStringLiteral("two-commands") : QStringLiteral("committed-entry-lost");
}

QJsonArray sentencesJson(const raft::TextList& sentences)
{
    QJsonArray all;
    for (const raft::Text& sentence : sentences)
        all.append(QString(sentence));
    return all;
}

// The options with which this command finds the run.
QStringList optionsOfRun(const raft::scenario::Scenario& run)
{
    const raft::Rule rule = raft::harm::deviationsFromBasic(run.cluster.rules).front();
    return {isChange(rule) ? QStringLiteral("--change") : QStringLiteral("--off"),
            QString(raft::Text(toString(rule))), QStringLiteral("--nodes"),
            QString::number(run.cluster.nodes)};
}

QJsonObject verdictJson(const raft::harm::Verdict& verdict,
                        const std::optional<raft::scenario::Lesson>& lesson)
{
    return {
        {QStringLiteral("verdict"), QString(raft::Text(toString(verdict.kind)))},
        {QStringLiteral("undecided"), verdict.isUndecided},
        {QStringLiteral("unsafeWith"),
         verdict.otherRun ? QJsonArray::fromStringList(optionsOfRun(*verdict.otherRun)) : QJsonValue()},
        {QStringLiteral("harm"), harmJson(verdict.harm)},
        {QStringLiteral("moves"), sentencesJson(verdict.moves)},
        {QStringLiteral("summary"), QString(verdict.summary)},
        {QStringLiteral("notes"), sentencesJson(verdict.notes)},
        {QStringLiteral("nodes"), verdict.run ? static_cast<int>(verdict.run->cluster.nodes) : QJsonValue()},
        {QStringLiteral("lesson"), lesson ? QString::fromStdString(lesson->name) : QJsonValue()}};
}

void printVerdict(const raft::RuleBook& rules, const raft::harm::Verdict& verdict,
                  const std::optional<raft::scenario::Lesson>& lesson)
{
    QString text;
    for (const raft::Rule rule : deviationsOf(rules))
        text += app::wrapped(ui::rules::instead(rule));
    if (!text.isEmpty())
        text += u'\n';
    text += app::wrapped(
        Tr::tr("%1: %2", "a verdict, its summary").arg(QString(verdict.title), QString(verdict.summary)));
    for (std::size_t i = 0; i < verdict.moves.size(); ++i)
        text += app::wrapped(QStringLiteral("%1. %2").arg(i + 1).arg(QString(verdict.moves[i])), {}, 2);
    for (const raft::Text& note : verdict.notes)
        text += app::wrapped(note);
    if (lesson)
        text += QStringLiteral("  raftarium-cli scenario run %1 --variant %2\n")
                    .arg(QString::fromStdString(lesson->name), QString::fromStdString(lesson->variant));
    if (verdict.otherRun)
        text += app::wrapped(Tr::tr("This shows the unsafe run:"))
            + QStringLiteral("  raftarium-cli break %1\n").arg(optionsOfRun(*verdict.otherRun).join(u' '));
    print(text);
}

// It is the run that the search found, or else the lesson that the verdict leads to.
int writeScenario(const std::string& path, const raft::harm::Verdict& verdict,
                  const std::optional<raft::scenario::Lesson>& lesson)
{
    const std::optional<raft::scenario::Scenario>& found = verdict.run ? verdict.run : verdict.otherRun;
    if (!found && !lesson) {
        Terminal::problem(Tr::tr("no scenario was written, because there is no run to show"));
        return 1;
    }
    const raft::Result<raft::scenario::Scenario> run = found ? *found : raft::scenario::find(lesson->name);
    const raft::Result<raft::Ok> saved = run ? raft::scenario::save(path, *run) : run.error();
    if (!saved)
        Terminal::problem(QString::fromStdString(saved.error().message));
    return saved ? 0 : 3;
}

} // namespace

app::Usage breakUsage()
{
    return {
        QStringLiteral("raftarium-cli break"),
        {},
        Tr::tr("Change a line of Raft, and find the shortest run to harm."),
        Tr::tr("Starts from the rule set Basic, and searches for two leaders in a term, a lost committed "
               "entry, or "
               "two commands at one index. If there is none, it looks for a healthy majority that commits "
               "nothing.\n"
               "Exit code: 0 = answered, 1 = --scenario has no run to write, 2 = invalid arguments, 3 = the "
               "file cannot be written."),
        {{Tr::tr("Options"),
          {ruleOffOption(),
           changeOption(),
           {QStringLiteral("nodes"), QStringLiteral("N"),
            Tr::tr("The number of nodes, 1 to 7. By default, the search tries 3 to 5.")},
           {QStringLiteral("scenario"), QStringLiteral("FILE"),
            Tr::tr("Write the run to this file, as a lesson.")},
           {QStringLiteral("json"), {}, Tr::tr("Print one JSON object.")},
           forceOption()}}},
        {QStringLiteral("raftarium-cli break --off commitOwnTermOnly --scenario figure-8.json"),
         QStringLiteral("raftarium-cli break --change voteByIndex"),
         QStringLiteral("raftarium-cli break --change votes=4 --change copies=2 --nodes 5 --json")}};
}

int runBreak(const QStringList& arguments)
{
    const auto refuse = [](const raft::Error& error) {
        Terminal::problem(QString::fromStdString(error.message));
        return 2;
    };
    app::CommandLine line(breakUsage());
    if (const auto read = line.read(arguments); !read)
        return refuse(read.error());
    raft::RuleBook rules; // All are on, so that it also tells which of those beyond Basic were named.
    std::uint64_t nodes = 0;
    OptionReader reader(line);
    readDeviations(reader, rules);
    reader.read(QStringLiteral("nodes"), nodes,
                [](const QString& text) { return parseNumber(text, 1, raft::harm::maxNodes); });
    if (const std::optional<raft::Error>& problem = reader.problem())
        return refuse(*problem);
    auto finder = raft::harm::HarmFinder::create(deviationsOf(rules), static_cast<std::size_t>(nodes));
    if (!finder)
        return refuse(finder.error());
    const bool isJson = line.isSet(QStringLiteral("json"));
    const std::string path = line.value(QStringLiteral("scenario")).toStdString();
    CommandFiles files(isForced(line));
    if (!path.empty())
        files.addOutput(path);
    if (const int code = files.check(isJson); code != 0)
        return code;

    while (finder->advance()) { }
    const raft::harm::Verdict verdict = raft::harm::verdictOn(finder->takeFindings());
    const auto lesson = verdict.lesson ? raft::scenario::lessonAbout(*verdict.lesson) : std::nullopt;
    if (isJson)
        app::console::printJson(QJsonDocument(verdictJson(verdict, lesson)).toJson().toStdString());
    else
        printVerdict(rules, verdict, lesson);
    return path.empty() ? 0 : writeScenario(path, verdict, lesson);
}

} // namespace cli
