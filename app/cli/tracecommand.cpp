// SPDX-License-Identifier: MIT
#include "app/cli/tracecommand.h"

#include "app/cli/banner.h"
#include "app/cli/exportcommand.h"
#include "app/cli/help.h"
#include "app/cli/statstext.h"
#include "app/cli/terminal.h"
#include "app/support/console.h"
#include "raftcore/check/statistics.h"
#include "raftcore/check/verdict.h"
#include "raftcore/cluster/lab/replay.h"
#include "raftcore/trace/file.h"
#include "ui/narration/text.h"

#include <QCommandLineParser>
#include <QCoreApplication>

#include <optional>

namespace cli {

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
    printLine(TraceTr::tr("Clients: %1 operations on %2 keys, %3 answered; %4 linearizability checks")
              .arg(ui::text::of(history.operations), ui::text::of(history.keys), ui::text::of(history.answered),
                   ui::text::of(history.searches)));
    if (history.undecided > 0)
        printLine(TraceTr::tr("Keys for which the linearizability check reached its limit without a result: %1").arg(ui::text::of(history.undecided)));
}

int check(const QString& path)
{
    const auto verdict = raft::check::checkFile(path.toStdString());
    if (!verdict) {
        Terminal::problem(QString::fromStdString(verdict.error().message));
        return 3;
    }
    printLine(TraceTr::tr("%1 events, %2 of cluster time, %Ln entries committed", nullptr, static_cast<int>(verdict->chosenIndex.value()))
              .arg(ui::text::of(verdict->events), ui::text::duration(verdict->last - verdict->first)));
    for (const QString& line : rulesWereOffBanner(verdict->rulesOff))
        printLine(line);
    if (!verdict->importedFrom.empty()) {
        printLine(TraceTr::tr("Imported from %1: the log has too little detail for most properties. Only Election Safety is checked.")
                  .arg(QString::fromStdString(verdict->importedFrom)));
    }
    if (!verdict->remark.empty())
        printLine(QString::fromStdString(verdict->remark));
    else if (!verdict->hasEnd)
        printLine(TraceTr::tr("The recording has no end line, so it may be incomplete."));
    for (const raft::trace::Violated& violated : verdict->violations) {
        QStringList events;
        for (const std::uint64_t n : violated.events)
            events << QString::number(n);
        const QString form = violated.assumption
            ? TraceTr::tr("AN ASSUMPTION WAS BROKEN: %1 (nodes %2, index %3, term %4; %5; events %6)")
            : TraceTr::tr("VIOLATION: %1 (nodes %2, index %3, term %4; %5; events %6)");
        printLine(form.arg(ui::Narrator::property(violated.property), ui::text::nodes(violated.nodes), ui::text::of(violated.index),
                       ui::text::of(violated.term), numbersOf(violated.why), events.join(QStringLiteral(", "))));
    }
    if (verdict->suppressed > 0)
        printLine(TraceTr::tr("… and %1 more").arg(ui::text::of(verdict->suppressed)));
    if (verdict->importedFrom.empty())
        tellHistory(verdict->linearizability);
    if (verdict->holds() && !verdict->importedFrom.empty())
        printLine(TraceTr::tr("No term has two leaders, as far as the log shows."));
    else if (verdict->holds())
        printLine(TraceTr::tr("Every property held."));
    else if (!verdict->hasBug())
        printLine(TraceTr::tr("No bug: an assumption was broken. Every violation follows from a fault outside Raft's fault model."));
    else
        printLine(TraceTr::tr("%n violations.", nullptr, static_cast<int>(verdict->violations.size() - verdict->excused())));
    return verdict->hasBug() ? 1 : 0;
}

int stats(const QString& path, bool json)
{
    std::optional<raft::check::StatisticsGatherer> gatherer;
    const auto remark = raft::trace::streamFile(
        path.toStdString(),
        [&](const raft::trace::Header& header) {
            gatherer.emplace(header);
            if (header.mode == raft::trace::Mode::Imported)
                Terminal::problem(TraceTr::tr("This run was imported from %1. Only events in that log are counted.")
                                      .arg(app::console::oneLine(QString::fromStdString(header.importedFrom))));
        },
        [&](const raft::trace::Event& event) {
            gatherer->observe(event);
            return true;
        });
    if (!remark) {
        Terminal::problem(QString::fromStdString(remark.error().message));
        return 3;
    }
    if (!remark->empty())
        Terminal::problem(QString::fromStdString(*remark));
    const raft::check::Statistics statistics = gatherer->statistics();
    if (json)
        app::console::printJson(toJson(statistics).toStdString() + '\n');
    else
        print(toText(statistics) + QLatin1Char('\n'));
    return 0;
}

int replay(const QString& path)
{
    using Verdict = raft::cluster::ReplayReport::Verdict;
    const auto report = raft::cluster::replayFile(path.toStdString());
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

} // namespace

int runTrace(const QStringList& arguments)
{
    if (arguments.value(1) == QLatin1String("export"))
        return runExport(arguments);
    if (arguments.value(1) == QLatin1String("import"))
        return runImport(arguments);
    QCommandLineParser parser;
    parser.setApplicationDescription(TraceTr::tr("Checks, analyzes and converts recordings.\n\n"
                                        "trace check FILE   runs the safety monitor; exit code 1 for a violation that no broken assumption explains\n"
                                        "trace stats FILE   reports elections, packets, commits and latencies for the cluster and for each node\n"
                                        "trace export --format NAME FILE -o OUT   converts it for another tool; see trace export --help\n"
                                        "trace import --format NAME FILE -o OUT.raftlog   converts another program's log to a recording\n"
                                        "trace replay FILE  gives the recorded inputs to fresh nodes; exit code 1 if they behave differently, 2 if replay is impossible"));
    addHelpOption(parser);
    parser.addPositionalArgument(QStringLiteral("what"), TraceTr::tr("check, stats, export, import or replay"), QStringLiteral("check|stats|export|import|replay"));
    parser.addPositionalArgument(QStringLiteral("file"), TraceTr::tr("The recording; - is standard input."), QStringLiteral("FILE"));
    const QCommandLineOption json(QStringLiteral("json"), TraceTr::tr("With stats: print one JSON object."));
    parser.addOption(json);
    if (!parser.parse(arguments)) {
        Terminal::problem(parser.errorText());
        return 2;
    }
    showHelpIfAsked(parser, QStringLiteral("trace"));
    const QStringList words = parser.positionalArguments();
    const QStringList known{QStringLiteral("check"), QStringLiteral("stats"), QStringLiteral("replay")};
    if (words.size() != 2 || !known.contains(words[0])) {
        Terminal::problem(TraceTr::tr("expected check, stats, export, import or replay, and a file; see trace --help"));
        return 2;
    }
    if (parser.isSet(json) && words[0] != known[1]) {
        Terminal::problem(TraceTr::tr("--json works only with “trace stats”"));
        return 2;
    }
    if (words[0] == known[2])
        return replay(words[1]);
    return words[0] == QLatin1String("check") ? check(words[1]) : stats(words[1], parser.isSet(json));
}

} // namespace cli
