// SPDX-License-Identifier: MIT
#include "app/cli/labcommand.h"

#include "app/cli/banner.h"
#include "app/cli/commandfiles.h"
#include "app/cli/interrupt.h"
#include "app/cli/runoptions.h"
#include "app/cli/schedulecheck.h"
#include "app/cli/summary.h"
#include "app/cli/timingwatch.h"
#include "app/cli/tr.h"
#include "app/cli/whytext.h"
#include "app/support/progress.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/lab/lab.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/soak/chaosplan.h"
#include "raftcore/trace/clusterstate.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/jsontext.h"
#include "raftcore/trace/rulesoff.h"
#include "raftcore/analysis/why/ending.h"

#include <QCoreApplication>
#include <QElapsedTimer>

#include <algorithm>
#include <set>

namespace cli {

using app::Usage;

using raft::NodeId;
using raft::Result;
using raft::cluster::Command;
using raft::cluster::Lab;
using raft::trace::Event;

namespace {

struct LabTr {
    Q_DECLARE_TR_FUNCTIONS(cli::lab)
};

constexpr raft::Duration portion{100'000}; // of cluster time: then what is new is told and written

struct LabArguments {
    raft::cluster::LabOptions lab;
    raft::Duration runFor{60'000'000};
    std::vector<Timed> schedule;
    std::optional<std::string> saveTo; // what was given, as a schedule
    CommandFiles files{false};
    bool isChaotic = false;
    Show show;
};

// A seed, written out: the plan is a schedule like any other, and --save-schedule shows it.
void addChaos(LabArguments& arguments, bool beyondModel)
{
    raft::soak::ChaosOptions options;
    options.seed = arguments.lab.seed;
    options.nodes = arguments.lab.nodes;
    options.length = arguments.runFor;
    options.beyondModel = beyondModel;
    const auto planned = raft::soak::scheduleOf(raft::soak::planChaos(options));
    arguments.lab.schedule.append_range(planned);
}

Result<LabArguments> parseLab(const QStringList& arguments)
{
    app::CommandLine parser(labUsage());
    if (const auto read = parser.read(arguments); !read)
        return read.error();
    LabArguments result;
    result.lab.delay = result.lab.jitter = result.lab.diskLatency = raft::Duration{};
    OptionReader reader(parser);
    readRun(reader, result.lab);
    readSeed(reader, result.lab.seed);
    result.lab.latePackets = parser.isSet(QStringLiteral("late-packets"));
    reader.read(result.schedule);
    reader.read(QStringLiteral("for"), result.runFor, app::parseDuration);
    result.show.deadline = readDeadline(reader);
    reader.read(QStringLiteral("schedule"), result.lab.schedule,
                [](const QString& path) { return raft::cluster::loadSchedule(path.toStdString()); });
    if (reader.problem())
        return *reader.problem();
    if (parser.isSet(QStringLiteral("beyond-model")) && !parser.isSet(QStringLiteral("chaos")))
        return error(LabTr::tr("--beyond-model requires --chaos"));
    result.isChaotic = parser.isSet(QStringLiteral("chaos"));
    if (result.isChaotic)
        addChaos(result, parser.isSet(QStringLiteral("beyond-model")));
    if (parser.isSet(QStringLiteral("save-schedule")))
        result.saveTo = parser.value(QStringLiteral("save-schedule")).toStdString();
    if (const auto fair = checkTimers(result.lab); !fair)
        return fair.error();
    if (const auto sound = raft::cluster::checkLab(result.lab); !sound)
        return sound.error();
    if (const auto possible = checkCommands(result.schedule, raft::cluster::numberedNodes(result.lab.nodes), result.lab.dataCenters, result.lab.schedule); !possible)
        return possible.error();
    readShow(parser, result.show);
    result.files = CommandFiles(result.show.force);
    result.files.recognizeInputs([](const ExistingFile& file) { return file.kind == FileKind::Schedule; });
    for (const QString& path : parser.values(QStringLiteral("schedule")))
        result.files.addInput(path.toStdString());
    result.files.addOutput(result.show.trace);
    result.files.addOutput(result.saveTo, FileKind::Schedule);
    return result;
}

// What is new in the trace goes to the terminal and into the file.
class Follower {
public:
    Follower(const Lab& lab, const LabArguments& arguments, std::unique_ptr<raft::trace::FileWriter> file)
        : m_store(lab.trace()), m_state(m_store->header()), m_rulesOff(m_store->header().rulesOff), m_timing(m_store->header()),
          m_arguments(arguments), m_terminal(arguments.show.style, arguments.show.verbose, m_store.get()), m_file(std::move(file))
    {
        m_timing.look(m_state);
    }

    // False: the file cannot be written.
    Result<raft::Ok> follow()
    {
        Result<raft::Ok> done = raft::Ok{};
        m_store->forEach(m_state.n + 1, m_store->size(), [&](const Event& event) {
            m_state.apply(event);
            raft::trace::noteRule(event, m_rulesOff);
            if (!m_arguments.show.quiet)
                m_terminal.tell(event);
            if (m_file)
                done = m_file->write(event);
            return bool(done);
        });
        if (!m_arguments.isChaotic) // chaos means to disturb
            m_timing.look(m_state);
        return done;
    }
    Result<raft::Ok> finish(raft::Time now) { return m_file ? m_file->close(now) : Result<raft::Ok>(raft::Ok{}); }
    // That of the recording, whether there is one or not.
    std::uint64_t hash() const { return m_file ? m_file->hash() : raft::trace::fileHash(*m_store); }
    const raft::trace::ClusterState& state() const { return m_state; }
    const std::vector<std::string>& rulesOff() const { return m_rulesOff; } // at any time
    Terminal& terminal() { return m_terminal; }

private:
    std::shared_ptr<const raft::trace::TraceStore> m_store;
    raft::trace::ClusterState m_state;
    std::vector<std::string> m_rulesOff;
    TimingWatch m_timing;
    const LabArguments& m_arguments;
    Terminal m_terminal;
    std::unique_ptr<raft::trace::FileWriter> m_file;
};

Result<raft::Ok> play(Lab& lab, const LabArguments& arguments, Follower& follower)
{
    auto next = arguments.schedule.begin();
    Result<raft::Ok> done = raft::Ok{};
    app::Progress progress(LabTr::tr("Running"));
    while (!isInterrupted() && lab.now() < arguments.runFor && done) {
        progress.set(static_cast<double>(lab.now().count()) / static_cast<double>(arguments.runFor.count()));
        const raft::Time commandAt = next == arguments.schedule.end() ? raft::Time::max() : next->at;
        lab.runUntil(std::min({lab.now() + portion, commandAt, arguments.runFor}));
        done = follower.follow();
        while (next != arguments.schedule.end() && next->at <= lab.now()) {
            if (const auto given = lab.give(next->make(follower.state())); !given)
                Terminal::problem(LabTr::tr("the command at %1 was refused: %2").arg(ui::text::clock(next->at), QString::fromStdString(given.error().message)));
            ++next;
            done = follower.follow();
        }
        if (!lab.nextTime() && next == arguments.schedule.end())
            break; // nothing is left to happen
    }
    return done;
}

void summarize(const Lab& lab, Follower& follower, std::uint64_t undecided, std::int64_t nanoseconds, raft::Duration deadline)
{
    const raft::trace::ClusterState& state = follower.state();
    Terminal& terminal = follower.terminal();
    const double seconds = std::max(static_cast<double>(nanoseconds) / 1e9, 1e-9);
    const double cluster = static_cast<double>(lab.now().count()) / 1e6;
    summarize(terminal, state, lab.now(), leaderText(state), follower.rulesOff(), undecided, [&] {
        terminal.line(LabTr::tr("Event hash %1").arg(QString::fromStdString(raft::trace::toHex16(follower.hash()))));
        terminal.line(LabTr::tr("Speed: %1 events per second, %2 times real time")
                          .arg(QString::number(static_cast<double>(state.n) / seconds, 'f', 0), QString::number(cluster / seconds, 'f', 0)));
        tellOutages(terminal, *lab.trace(), lab.now(), deadline);
        tellWhyStuck(terminal, ui::why::questionIfStuck(state, lab.now(), lab.trace()), state, lab.now(), *lab.trace());
    });
}

} // namespace

Usage labUsage()
{
    const app::OptionGroup cluster =
        clusterGroup({{QStringLiteral("for"), QStringLiteral("TIME"),
                       Tr::tr("Stop after this much cluster time, or sooner if nothing is left to happen."), QStringLiteral("60s")},
                      {QStringLiteral("seed"), QStringLiteral("N"),
                       Tr::tr("The seed for timeouts and the network."), QStringLiteral("1")},
                      {QStringLiteral("chaos"),
                       {},
                       Tr::tr("Inject random faults. They are the ones that “soak” uses for this seed, all "
                              "within Raft's fault model.")}},
                     {{QStringLiteral("beyond-model"),
                       {},
                       Tr::tr("With --chaos: also inject faults outside Raft's fault model.")},
                      {QStringLiteral("late-packets"),
                       {},
                       Tr::tr("Deliver packets that cross a wipe, instead of dropping them.")},
                      {QStringLiteral("schedule"), QStringLiteral("FILE"),
                       Tr::tr("Run the timed commands in this file (docs/reference/scenarios.md).")},
                      {QStringLiteral("save-schedule"), QStringLiteral("FILE"),
                       Tr::tr("Save all commands to this file, so that --schedule can repeat the run.")}});
    return {
        QStringLiteral("raftarium-cli lab"),
        {},
        Tr::tr("Run a cluster in virtual time, as fast as possible."),
        Tr::tr("The same arguments always give the same run. The exit code is 1 if a property was violated."),
        singleRunGroups(cluster),
        {QStringLiteral("raftarium-cli lab --for 5s --append 20/s --kill-leader-at 2s"),
         QStringLiteral("raftarium-cli lab --for 5s --isolate leader,for=1s,every=2s@1s"),
         QStringLiteral("raftarium-cli lab --seed 7 --for 10s --chaos --quiet --trace run.raftlog")}};
}

int runLab(const QStringList& arguments)
{
    auto parsed = parseLab(arguments);
    if (!parsed) {
        Terminal::problem(QString::fromStdString(parsed.error().message));
        return 2;
    }
    if (const int code = parsed->files.check(parsed->show.style == Style::Json); code != 0)
        return code;
    std::uint64_t undecided = 0;
    Lab lab(parsed->lab, raft::scenario::monitorsTelling(&undecided));
    std::unique_ptr<raft::trace::FileWriter> file;
    if (parsed->show.trace) {
        auto created = raft::trace::FileWriter::create(*parsed->show.trace, lab.trace()->header());
        if (!created) {
            Terminal::problem(QString::fromStdString(created.error().message));
            return 3;
        }
        file = std::move(*created);
    }
    watchForInterrupt();
    Follower follower(lab, *parsed, std::move(file));
    if (!parsed->show.quiet)
        showBanner(follower.terminal(), lab.trace()->header());
    warnOfLateCommands(parsed->schedule, parsed->runFor);
    QElapsedTimer clock;
    clock.start();
    Result<raft::Ok> done = play(lab, *parsed, follower);
    lab.core().conclude(); // so that the run gets the same verdict as a check of its recording
    if (done)
        done = follower.follow();
    const std::int64_t took = clock.nsecsElapsed();
    if (lab.refusals() > 0 && !parsed->isChaotic) // chaos asks for what it cannot have, too
        Terminal::problem(LabTr::tr("%n scheduled commands were rejected; the last reason: %1", nullptr, static_cast<int>(lab.refusals()))
                              .arg(QString::fromStdString(lab.refusal())));
    if (done)
        done = follower.finish(lab.now());
    summarize(lab, follower, undecided, took, parsed->show.deadline);
    if (!done) {
        Terminal::problem(QString::fromStdString(done.error().message));
        return 3;
    }
    if (parsed->saveTo) {
        if (const auto saved = raft::files::writeFile(*parsed->saveTo, raft::cluster::toJson(lab.schedule()) + '\n'); !saved) {
            Terminal::problem(QString::fromStdString(saved.error().message));
            return 3;
        }
    }
    if (parsed->show.trace)
        follower.terminal().line(LabTr::tr("Recorded to %1").arg(QString::fromStdString(*parsed->show.trace)));
    return hasBug(follower.state()) ? 1 : 0;
}

} // namespace cli
