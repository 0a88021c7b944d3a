// SPDX-License-Identifier: MIT
#include "ui/export/transcript.h"

#include "raftcore/analysis/narration/datacenterwords.h"
#include "raftcore/files/terminaltext.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/streamnarrator.h"
#include "raftcore/analysis/narration/text.h"

#include <QIODevice>
#include <QLocale>

#include <algorithm>
namespace ui::exports {

using namespace raft::trace;

namespace {

constexpr std::uint64_t eventsAReport = 4'096;
constexpr qsizetype timeWidth = 14, subjectWidth = 9;

bool isMerelyTraffic(const Event& event)
{
    return raft::holdsAny<PacketSent, PacketDue, PacketDelivered>(event.body);
}

bool isTold(const Event& event, const Narrator& narrator, TranscriptOptions::Depth depth)
{
    switch (depth) {
    case TranscriptOptions::Depth::Headlines: return narrator.weightOf(event) == Weight::Headline;
    case TranscriptOptions::Depth::Usual: return !isMerelyTraffic(event) && narrator.weightOf(event) != Weight::Detail;
    case TranscriptOptions::Depth::Everything: return true;
    }
    return true;
}

// To the microsecond, so that the order is seen.
QString timeOf(raft::Time time)
{
    return QLocale().toString(static_cast<double>(time.count()) / 1e6, 'f', 6) + QLatin1String(" s");
}

QString escaped(QString words)
{
    static const QString special = QStringLiteral("\\`*_[]<>|#&~$");
    QString out;
    out.reserve(words.size());
    for (const QChar c : std::as_const(words)) {
        if (special.contains(c))
            out += QLatin1Char('\\');
        out += c == QLatin1Char('\n') ? QLatin1Char(' ') : c;
    }
    return out;
}

QString lineOf(const Event& event, const Story& story, bool markdown)
{
    if (markdown) {
        return QStringLiteral("| %1 | %2 | %3 | %4 |\n")
            .arg(timeOf(event.t), escaped(story.subject), escaped(story.sentence), escaped(story.section));
    }
    QString line = timeOf(event.t).rightJustified(timeWidth) + QLatin1String("  ") + QString(story.subject).leftJustified(subjectWidth)
                   + QLatin1Char(' ') + QString(story.sentence).replace(QLatin1Char('\n'), QLatin1Char(' '));
    if (!story.section.isEmpty())
        line += QLatin1String("  [") + story.section + QLatin1Char(']');
    return line + QLatin1Char('\n');
}

} // namespace

raft::Result<std::uint64_t> Transcript::write(QIODevice& out, const TraceStore& run, const TranscriptOptions& options,
                                              const std::function<bool(double)>& progress)
{
    const Header& header = run.header();
    const std::uint64_t size = run.size();
    const raft::Time end = std::min(options.to, run.lastTime());
    QStringList facts;
    facts << (header.mode == Mode::Live ? tr("A live cluster") : header.mode == Mode::Lab ? tr("The Lab, seed %1").arg(header.seed) : tr("Imported from another program"));
    facts << tr("nodes: %1").arg(text::nodes(header.nodes));
    facts << tr("link delay: %1 ± %2").arg(text::duration(header.delay), text::duration(header.jitter));
    if (!header.dataCenters.isEmpty())
        facts << tr("data centers: %1").arg(scene::wordsOf(header.dataCenters));
    QStringList off, changed;
    for (const std::string& name : header.rulesOff) {
        const auto rule = raft::ruleFromString(name);
        (rule && isChange(*rule) ? changed : off) << (rule ? rules::title(*rule) : text::plain(name));
    }
    if (!off.isEmpty())
        facts << tr("rules off: %1").arg(off.join(QStringLiteral(", ")));
    if (!changed.isEmpty())
        facts << tr("changed lines: %1").arg(changed.join(QStringLiteral(", ")));
    facts << tr("from %1 to %2").arg(timeOf(std::min(options.from, end)), timeOf(end));
    QString head = tr("Transcript of a run");
    if (options.markdown) {
        QStringList list;
        for (const QString& fact : std::as_const(facts))
            list << QStringLiteral("* ") + escaped(fact);
        head = QStringLiteral("# ") + escaped(head) + QStringLiteral("\n\n") + list.join(QLatin1Char('\n'))
               + QStringLiteral("\n\n| %1 | %2 | %3 | %4 |\n|---:|---|---|---|\n").arg(tr("Time"), tr("Who"), tr("Event"), tr("Section"));
    } else {
        head += QLatin1Char('\n') + facts.join(QLatin1Char('\n')) + QLatin1String("\n\n");
    }
    const auto put = [&out](const QString& text) { return out.write(raft::files::printable(text.toStdString()).c_str()) >= 0; };
    bool isFine = put(head);
    StreamNarrator narrator(&run);
    std::uint64_t told = 0;
    bool isCancelled = false;
    run.forEach(1, size, [&](const Event& event) {
        if (event.t > options.to)
            return false;
        narrator.remember(event);
        if (event.t >= options.from && isTold(event, narrator, options.depth)) {
            isFine = isFine && put(lineOf(event, narrator.tell(event), options.markdown));
            ++told;
        }
        narrator.forget(event);
        if (event.n % eventsAReport == 0 && progress && !progress(static_cast<double>(event.n) / static_cast<double>(size)))
            isCancelled = true;
        return isFine && !isCancelled;
    });
    if (isCancelled)
        return raft::Error{};
    if (!isFine)
        return raft::Error{tr("The transcript cannot be written: %1").arg(out.errorString()).toStdString()};
    return told;
}

} // namespace ui::exports
