// SPDX-License-Identifier: MIT
#include "app/cli/tracecommand.h"

#include "app/cli/banner.h"
#include "app/cli/runoptions.h"
#include "app/cli/statstext.h"
#include "app/cli/terminal.h"
#include "app/support/commandline.h"
#include "app/support/console.h"
#include "app/support/progress.h"
#include "raftcore/analysis/check/verdict.h"
#include "raftcore/cluster/lab/replay.h"
#include "raftcore/analysis/index/indexer.h"
#include "raftcore/analysis/narration/violationtext.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/scenario/saved/savedrun.h"

#include <QCoreApplication>

#include <climits>
#include <optional>

namespace cli {

using app::OptionGroup;
using app::Usage;

namespace {

struct TraceTr {
    Q_DECLARE_TR_FUNCTIONS(cli::trace)
};

void printLine(const QString& text) { print(app::console::oneLine(text) + QLatin1Char('\n')); }

QString numbersOf(const raft::trace::Finding& finding)
{
    QStringList parts{QString::fromStdString(finding.code)};
    for (const auto& [name, value] : finding.numbers)
        parts << QStringLiteral("%1 %2").arg(QString::fromStdString(name)).arg(value);
    return parts.join(QStringLiteral(", "));
}

// How far the order of what clients did is proved.
void tellHistory(const raft::check::LinearizabilitySummary& history)
{
    if (history.operations == 0)
        return;
    printLine(TraceTr::tr("Clients: %1 on %2, %3 answered; %4")
              .arg(TraceTr::tr("%Ln operations", nullptr, static_cast<int>(history.operations)),
                   TraceTr::tr("%Ln keys", nullptr, static_cast<int>(history.keys)), ui::text::of(history.answered),
                   TraceTr::tr("%Ln linearizability checks", nullptr, static_cast<int>(history.searches))));
    if (history.undecided > 0)
        printLine(TraceTr::tr("Keys for which the linearizability check reached its limit without a result: %1").arg(ui::text::of(history.undecided)));
}

// What one pass over a recording finds.
struct Survey {
    std::optional<raft::trace::LogClock> clock; // of an imported log, once its first note has been read
    raft::trace::Header header;
    std::string remark;
    raft::check::Verdict verdict;
    raft::index::RunIndex run;
    std::unique_ptr<raft::trace::TraceStore> events; // of another program's run, to quote as proof
    std::vector<raft::scenario::SavedBranch> otherBranches; // of a saved run
    bool isDamagedRun = false;
};
enum class Sought : std::uint8_t { Verdict, Index, Both };

// Like streamFile(), but it judges a saved run as the window does.
raft::Result<std::string> streamRun(const QString& path, Survey& found,
                                    const std::function<void(const raft::trace::Header&)>& onHeader,
                                    const std::function<bool(const raft::trace::Event&)>& onEvent)
{
    if (!raft::scenario::isSavedRun(path))
        return raft::trace::streamFile(path.toStdString(), onHeader, onEvent);
    auto run = raft::scenario::readSavedRun(path, {});
    if (!run)
        return run.error();
    const raft::trace::LoadedTrace shown = shownRecording(*run);
    onHeader(shown.store->header());
    shown.store->forEach(1, shown.store->size(), onEvent);
    found.isDamagedRun = !run->remark.isEmpty();
    found.otherBranches = std::move(run->branches);
    found.otherBranches.erase(found.otherBranches.begin() + static_cast<std::ptrdiff_t>(run->shown - 1));
    return shown.remark;
}

// Scripts rely on the exit code for that, even if the branches of the saved run can be read.
bool hasUnreadableRecording(const QString& path)
{
    return !raft::trace::streamFile(path.toStdString(), [](const auto&) {}, [](const auto&) { return true; });
}

// Prints the reason if it fails.
std::optional<Survey> survey(const QString& path, Sought wanted)
{
    Survey found;
    std::optional<raft::check::TraceChecker> checker;
    std::optional<raft::index::Indexer> indexer;
    app::Progress progress(TraceTr::tr("Reading events"));
    const auto remark = streamRun(
        path, found,
        [&](const raft::trace::Header& header) {
            found.header = header;
            if (wanted != Sought::Index)
                checker.emplace(header);
            if (wanted != Sought::Verdict)
                indexer.emplace(header);
            else if (!raft::check::judgedProperties(header).empty())
                found.events = std::make_unique<raft::trace::TraceStore>(header);
        },
        [&](const raft::trace::Event& event) {
            if (checker)
                checker->observe(event);
            if (indexer)
                indexer->add(event);
            if (!found.clock && found.header.isOfLog())
                found.clock = raft::trace::logClockIn(event);
            if (found.events)
                found.events->append(event);
            if (event.n % 4'096 == 0)
                progress.set(event.n, 0);
            return true;
        });
    if (!remark) {
        Terminal::problem(QString::fromStdString(remark.error().message));
        return std::nullopt;
    }
    found.remark = *remark;
    if (checker) {
        checker->conclude();
        found.verdict = checker->verdict();
    }
    if (indexer)
        found.run = indexer->index();
    return found;
}

void tellProof(const raft::trace::Violated& violated, const raft::trace::TraceStore& events)
{
    if (const QString diagnosis = ui::diagnosisText(violated); !diagnosis.isEmpty())
        printLine(QStringLiteral("  ") + diagnosis);
    for (const std::uint64_t n : violated.events) {
        if (raft::trace::Event event; events.read(n, event))
            printLine(QStringLiteral("    ") + ui::proofText(events.header(), event));
    }
}

void tellOtherBranch(const raft::scenario::SavedBranch& branch)
{
    const raft::check::Verdict verdict = raft::check::checkTrace(*branch.trace);
    printLine(TraceTr::tr("Other branch “%1”: events: %2, violations: %3")
                  .arg(branch.name, ui::text::of(branch.trace->size()), ui::text::of(verdict.violations.size() + verdict.suppressed)));
}

int check(const app::CommandLine& command)
{
    const auto found = survey(command.words().first(), Sought::Verdict);
    if (!found)
        return 3;
    const raft::check::Verdict* verdict = &found->verdict;
    const QString summary = !found->header.knows(raft::trace::Known::Commits) ? TraceTr::tr("%1 events, %2 of cluster time")
        : verdict->chosenIndex.value() <= INT_MAX // A restored cluster's indexes count no entries.
        ? TraceTr::tr("%1 events, %2 of cluster time, %Ln entries committed", nullptr, static_cast<int>(verdict->chosenIndex.value()))
        : TraceTr::tr("%1 events, %2 of cluster time, committed up to index %3").replace(QLatin1String("%3"), ui::text::of(verdict->chosenIndex));
    printLine(summary.arg(ui::text::of(verdict->events), ui::text::duration(verdict->last - verdict->first)));
    for (const QString& line : rulesWereOffBanner(verdict->rulesOff))
        printLine(line);
    if (!verdict->importedFrom.empty())
        printLine(TraceTr::tr("Imported from %1.").arg(QString::fromStdString(verdict->importedFrom)));
    if (!verdict->judged.empty())
        printLine(ui::judgedText(verdict->judged));
    if (!found->remark.empty())
        printLine(QString::fromStdString(found->remark));
    else if (!verdict->hasEnd)
        printLine(TraceTr::tr("The recording has no end line, so it may be incomplete."));
    for (const raft::trace::Violated& violated : verdict->violations) {
        QStringList events;
        for (const std::uint64_t n : violated.events)
            events << QString::number(n);
        const QString form = violated.assumption
            ? TraceTr::tr("AN ASSUMPTION WAS BROKEN: %1 (nodes %2, index %3, term %4; %5; events %6)")
            : TraceTr::tr("VIOLATION: %1 (nodes %2, index %3, term %4; %5; events %6)");
        printLine(form.arg(ui::requirementText(violated), ui::text::nodes(violated.nodes), ui::text::of(violated.index),
                       ui::text::of(violated.term), numbersOf(violated.why), events.join(QStringLiteral(", "))));
        if (found->events)
            tellProof(violated, *found->events);
    }
    if (verdict->suppressed > 0)
        printLine(TraceTr::tr("… and %1 more").arg(ui::text::of(verdict->suppressed)));
    if (verdict->unconfirmed > 0)
        printLine(TraceTr::tr("Warning: violations that only the messages suggest, and that do not count: %1. The command why shows the first.")
                      .arg(ui::text::of(verdict->unconfirmed)));
    if (found->header.knows(raft::trace::Known::Clients))
        tellHistory(verdict->linearizability);
    if (verdict->holds() && verdict->judged == std::vector{raft::trace::Property::ElectionSafety})
        printLine(TraceTr::tr("No term has two leaders, as far as the log shows."));
    else if (verdict->holds() && (!verdict->judged.empty() || verdict->linearizability.undecided > 0))
        printLine(TraceTr::tr("Every property that could be checked held."));
    else if (verdict->holds())
        printLine(TraceTr::tr("Every property held."));
    else if (!verdict->hasBug())
        printLine(TraceTr::tr("No bug: an assumption was broken. Every violation follows from a fault outside Raft's fault model."));
    else
        printLine(TraceTr::tr("%n violations.", nullptr, static_cast<int>(verdict->violations.size() - verdict->excused())));
    for (const raft::scenario::SavedBranch& branch : found->otherBranches)
        tellOtherBranch(branch);
    if (found->isDamagedRun && hasUnreadableRecording(command.words().first()))
        return 3;
    return verdict->hasBug() ? 1 : 0;
}

void printFigures(const app::CommandLine& command, const auto&... figures)
{
    if (command.isSet(QStringLiteral("json")))
        app::console::printJson(toJson(figures...).toStdString() + '\n');
    else
        print(toText(figures...) + QLatin1Char('\n'));
}

int stats(const app::CommandLine& command)
{
    OptionReader reader(command);
    const raft::Duration deadline = readDeadline(reader);
    if (reader.problem()) {
        Terminal::problem(QString::fromStdString(reader.problem()->message));
        return 2;
    }
    const auto found = survey(command.words().first(), Sought::Index);
    if (!found)
        return 3;
    if (!found->header.importedFrom.empty())
        Terminal::problem(TraceTr::tr("This run was imported from %1. Only events in that log are counted.")
                              .arg(app::console::oneLine(QString::fromStdString(found->header.importedFrom))));
    if (!found->remark.empty())
        Terminal::problem(QString::fromStdString(found->remark));
    printFigures(command, found->run, deadline, found->clock.value_or(raft::trace::LogClock::Fine));
    return 0;
}

int compareRuns(const app::CommandLine& command)
{
    using Scope = raft::index::SafetyResult::Scope;
    QStringList paths = command.words();
    if (paths.count(QStringLiteral("-")) > 1) {
        Terminal::problem(TraceTr::tr("only one of the recordings can come from standard input"));
        return 2;
    }
    std::array<ComparedRun, 2> runs;
    for (ComparedRun& run : runs) {
        run.path = paths.takeFirst();
        const auto found = survey(run.path, Sought::Both);
        if (!found)
            return 3;
        if (!found->remark.empty())
            Terminal::problem(QStringLiteral("%1: %2").arg(app::console::oneLine(run.path), QString::fromStdString(found->remark)));
        const raft::check::Verdict& verdict = found->verdict;
        const std::uint64_t violations = verdict.violations.size() + verdict.suppressed;
        run.safety = {violations, verdict.hasBug() ? verdict.excused() : violations, verdict.judged.empty() ? Scope::Whole : Scope::Partial};
        run.rows = raft::index::outcomeOf(found->run, run.safety);
    }
    printFigures(command, runs);
    return 0;
}

raft::Result<raft::cluster::ReplayReport> replayRun(const QString& path)
{
    if (!raft::scenario::isSavedRun(path))
        return raft::cluster::replayFile(path.toStdString());
    const auto shown = raft::scenario::loadRun(path);
    if (!shown)
        return shown.error();
    printLine(QString::fromStdString(shown->remark));
    return raft::cluster::replayStore(*shown->store);
}

int replay(const app::CommandLine& command)
{
    const QString path = command.words().first();
    using Verdict = raft::cluster::ReplayReport::Verdict;
    const auto report = replayRun(path);
    if (!report) {
        Terminal::problem(QString::fromStdString(report.error().message));
        return 3;
    }
    const QString reason = QString::fromStdString(report->reason);
    switch (report->verdict) {
    case Verdict::Same:
        if (!reason.isEmpty())
            printLine(reason);
        printLine(TraceTr::tr("Replayed: given the %1 recorded inputs, fresh nodes reproduced all %2 events.")
                  .arg(ui::text::of(report->inputs), ui::text::of(report->events)));
        return 0;
    case Verdict::Different:
        print(TraceTr::tr("DIFFERENCE: %1").arg(reason) + QLatin1Char('\n'));
        return 1;
    case Verdict::Impossible:
    case Verdict::Cancelled:
        break;
    }
    printLine(TraceTr::tr("This run cannot be replayed. %1").arg(reason));
    return 2;
}

int runOnRecordings(const app::Usage& usage, qsizetype recordings, const QStringList& arguments, int (*work)(const app::CommandLine&))
{
    app::CommandLine command(usage);
    if (const auto read = command.read(arguments); !read) {
        Terminal::problem(QString::fromStdString(read.error().message));
        return 2;
    }
    if (command.words().size() == recordings)
        return work(command);
    Terminal::problem((recordings == 1 ? TraceTr::tr("expected one recording; see %1 --help") : TraceTr::tr("expected two recordings; see %1 --help")).arg(usage.name));
    if (recordings == 1 && command.words().size() > 1)
        Terminal::problem(TraceTr::tr("to combine the recordings of a cluster's members, run “raftarium-cli trace merge” first"));
    return 2;
}

OptionGroup jsonOption()
{
    return {TraceTr::tr("Options"), {{QStringLiteral("json"), {}, TraceTr::tr("Print one JSON object.")}}};
}

} // namespace

Usage traceCheckUsage()
{
    return {QStringLiteral("raftarium-cli trace check"), QStringLiteral("FILE"), TraceTr::tr("Check a recording for violations of Raft's properties."),
            TraceTr::tr("Runs the safety monitor. The exit code is 1 for a violation that no broken assumption explains. "
                        "Use - to read standard input."),
            {},
            {QStringLiteral("raftarium-cli trace check run.raftlog"),
             QStringLiteral("raftarium-cli trace check other.raftlog"),
             QStringLiteral("raftarium-cli trace check - < run.raftlog")}};
}

Usage traceStatsUsage()
{
    return {QStringLiteral("raftarium-cli trace stats"), QStringLiteral("FILE"), TraceTr::tr("Print statistics about a recording."),
            TraceTr::tr("Reports elections, packets, commits and latencies for the cluster and for each node. Use - to read standard input.\n"
                        "“Without a leader” is the time in which no node claims to lead. "
                        "“Unable to commit” also counts the time in which the leader is paused or has no working majority."),
            {{TraceTr::tr("Options"), {jsonOption().common.front(), deadlineOption()}}},
            {QStringLiteral("raftarium-cli trace stats run.raftlog"),
             QStringLiteral("raftarium-cli trace stats --json run.raftlog"),
             QStringLiteral("raftarium-cli trace stats - < run.raftlog")}};
}

Usage traceCompareUsage()
{
    return {QStringLiteral("raftarium-cli trace compare"), QStringLiteral("FILE FILE"), TraceTr::tr("Compare the outcomes of two recordings."),
            TraceTr::tr("Shows safety, commits, elections, time without a leader, client outcomes and latency side by side. "
                        "The exit code is 0 if both can be read, whatever their outcomes.\n"
                        "In JSON, the runs are “a” and “b”, times are in microseconds, and a figure that is unknown or was never measured is null."),
            {jsonOption()},
            {QStringLiteral("raftarium-cli trace compare run.raftlog other.raftlog"),
             QStringLiteral("raftarium-cli trace compare --json run.raftlog other.raftlog"),
             QStringLiteral("raftarium-cli trace compare run.raftlog - < other.raftlog")}};
}

Usage traceReplayUsage()
{
    return {QStringLiteral("raftarium-cli trace replay"), QStringLiteral("FILE"), TraceTr::tr("Replay a recording on fresh nodes."),
            TraceTr::tr("Gives the recorded inputs to fresh nodes and reports the first difference. "
                        "The exit code is 1 if they behave differently, and 2 if replay is impossible. Use - to read standard input."),
            {},
            {QStringLiteral("raftarium-cli trace replay run.raftlog"),
             QStringLiteral("raftarium-cli trace replay other.raftlog"),
             QStringLiteral("raftarium-cli trace replay - < run.raftlog")}};
}

int runTraceCheck(const QStringList& arguments) { return runOnRecordings(traceCheckUsage(), 1, arguments, check); }
int runTraceStats(const QStringList& arguments) { return runOnRecordings(traceStatsUsage(), 1, arguments, stats); }
int runTraceCompare(const QStringList& arguments) { return runOnRecordings(traceCompareUsage(), 2, arguments, compareRuns); }
int runTraceReplay(const QStringList& arguments) { return runOnRecordings(traceReplayUsage(), 1, arguments, replay); }

} // namespace cli
