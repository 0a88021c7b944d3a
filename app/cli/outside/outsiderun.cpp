// SPDX-License-Identifier: MIT
#include "app/cli/outside/outsiderun.h"

#include "app/cli/interrupt.h"
#include "app/cli/schedulecheck.h"
#include "app/cli/summary.h"
#include "app/cli/tr.h"
#include "app/support/chaos.h"
#include "app/support/console.h"
#include "app/support/recorder.h"
#include "raftcore/check/verdict.h"
#include "raftcore/narration/diagnosis.h"
#include "raftcore/narration/text.h"
#include "raftcore/outside/program.h"
#include "raftcore/scenario/monitorobserver.h"

#include <QEventLoop>
#include <QFileInfo>
#include <QTimer>

namespace cli {

namespace {

using raft::outside::OutsideCluster;
using raft::outside::Program;

// Narrates one cluster, and gives it the scheduled commands.
struct FollowedCluster {
    FollowedCluster(std::unique_ptr<OutsideCluster> taken, const OutsideArguments& given)
        : arguments(given)
        , cluster(std::move(taken))
        , store(cluster->trace())
        , state(store->header())
        , checker(store->header())
        , terminal(given.show.style, given.show.verbose, store.get())
    {
        if (given.chaosSeed)
            chaos.emplace(*given.chaosSeed);
    }

    void read()
    {
        constexpr std::uint64_t mostExplained = 5; // later violations usually follow from the first
        const Show& show = arguments.show;
        const bool narrates = !show.quiet && (!arguments.runsTests() || show.verbose || terminal.isJson());
        store->forEach(state.n + 1, store->size(), [&](const raft::trace::Event& event) {
            state.apply(event);
            checker.observe(event);
            const auto* violated = state.violationCount <= mostExplained
                ? std::get_if<raft::trace::Violated>(&event.body)
                : nullptr;
            if (narrates || violated != nullptr)
                terminal.tell(event);
            for (const std::uint64_t n :
                 violated != nullptr ? violated->events : std::vector<std::uint64_t>()) {
                if (raft::trace::Event proof; store->read(n, proof))
                    terminal.line(QStringLiteral("    ") + ui::proofText(store->header(), proof));
            }
            return true;
        });
    }

    void command()
    {
        const raft::Time now = cluster->clock().now;
        for (; due < arguments.schedule.size() && arguments.schedule[due].at <= now; ++due)
            cluster->submit(arguments.schedule[due].make(state));
        if (const auto fault = chaos ? chaos->next(now, state) : std::nullopt)
            cluster->submit(*fault);
    }

    const OutsideArguments& arguments;
    std::unique_ptr<OutsideCluster> cluster;
    std::shared_ptr<const raft::trace::TraceStore> store;
    raft::trace::ClusterState state;
    raft::check::TraceChecker checker;
    Terminal terminal;
    std::optional<app::Chaos> chaos;
    std::size_t due = 0;
};

std::vector<std::unique_ptr<raft::cluster::EventObserver>> outsideMonitors()
{
    std::vector<std::unique_ptr<raft::cluster::EventObserver>> observers;
    observers.push_back(std::make_unique<raft::scenario::MonitorObserver>());
    return observers;
}

std::string unusedRecordingName(QString title)
{
    title.removeIf([](QChar c) { return !c.isLetterOrNumber(); });
    QString name = title + QStringLiteral(".raftlog");
    for (int k = 2; QFileInfo::exists(name); ++k)
        name = QStringLiteral("%1-%2.raftlog").arg(title).arg(k);
    return name.toStdString();
}

class OutsideRun : public QEventLoop {
public:
    explicit OutsideRun(const OutsideArguments& arguments)
        : m_arguments(arguments)
        , m_terminal(arguments.show.style, false)
        , m_program(arguments.program, outsideMonitors)
    {
        connect(&m_program, &Program::clusterBegan, this, &OutsideRun::begin);
        connect(&m_program, &Program::noticed, this, &Terminal::problem);
        connect(&m_program, &Program::printed, this, [this](const QString& line) {
            if (echoes())
                app::console::print(line + u'\n');
        });
        connect(&m_program, &Program::finished, this, [this](Program::Outcome outcome, const QString& text) {
            m_ending = echoes() ? text.section(u'\n', 0, 0) : text; // the rest repeats the command's output
            m_outcome = outcome;
            quit();
        });
        connect(&m_tick, &QTimer::timeout, this, &OutsideRun::look);
        m_tick.start(10);
    }

    int run()
    {
        const int code = exec();
        m_program.stop();
        if (code != 0)
            return code;
        conclude();
        if (!m_judged.empty())
            tellVerdict();
        if (!m_recorded.isEmpty())
            m_terminal.line(m_recorded);
        if (m_outcome != Program::Outcome::Done)
            Terminal::problem(m_ending);
        else if (!m_ending.isEmpty())
            m_terminal.line(m_ending);
        if (m_hasFailure || m_outcome == Program::Outcome::TestFailed)
            return 1;
        return m_hasProblem || m_outcome == Program::Outcome::CouldNotRun ? 3 : 0;
    }

private:
    bool echoes() const
    {
        return !m_arguments.show.quiet && !m_terminal.isJson()
            && m_arguments.program.kind == raft::outside::Kind::Tap;
    }

    void problem(const QString& text)
    {
        Terminal::problem(text);
        m_hasProblem = true;
    }

    void begin()
    {
        conclude();
        FollowedCluster& followed = m_followed.emplace(m_program.takeCluster(), m_arguments);
        if (const auto possible = checkCommands(m_arguments.schedule, followed.store->header().nodes);
            !possible) {
            problem(QString::fromStdString(possible.error().message));
            return exit(2);
        }
        connect(followed.cluster.get(), &OutsideCluster::failed, this, &OutsideRun::problem);
        if (!followed.chaos) // chaos also asks for what this cluster cannot do
            connect(followed.cluster.get(), &OutsideCluster::commandRefused, this, &Terminal::problem);
        connect(followed.cluster.get(), &OutsideCluster::clockChanged, this, [this] { m_hasEnded = true; });
        if (m_arguments.show.trace && !m_hasFailure)
            record(*m_arguments.show.trace);
        if (!m_arguments.runsTests() && !m_arguments.runFor && !m_arguments.show.quiet)
            m_terminal.line(Tr::tr("Press Ctrl+C to stop and see the verdict."));
    }

    void record(const std::string& path)
    {
        if (auto started = app::Recorder::start(m_followed->store, path))
            m_recorder = std::move(*started);
        else
            problem(QString::fromStdString(started.error().message));
    }

    void look()
    {
        if (isInterrupted())
            quit();
        if (m_hasEnded)
            conclude();
        if (!m_followed)
            return;
        m_followed->read();
        if (m_followed->cluster->state() == OutsideCluster::State::Running)
            m_followed->command();
        if (m_arguments.runFor && m_elapsed + m_followed->cluster->clock().now >= *m_arguments.runFor)
            quit();
    }

    void conclude()
    {
        m_hasEnded = false;
        if (!m_followed)
            return;
        m_followed->read();
        const OutsideCluster& cluster = *m_followed->cluster;
        const raft::Time end = cluster.clock().now;
        m_elapsed += end;
        const bool hasFailed = hasBug(m_followed->state) || cluster.state() == OutsideCluster::State::Failed;
        if (hasFailed && !m_hasFailure && !m_recorder && m_arguments.program.untilFailure)
            record(unusedRecordingName(cluster.title()));
        m_hasFailure = m_hasFailure || hasFailed;
        if (const std::unique_ptr<app::Recorder> recorder = std::move(m_recorder)) {
            const QString path = QString::fromStdString(recorder->path());
            if (const auto finished = recorder->finish(end); !finished)
                problem(QString::fromStdString(finished.error().message));
            else
                m_recorded = m_arguments.runsTests() ? Tr::tr("Recorded %1 to %2").arg(cluster.title(), path)
                                                     : Tr::tr("Recorded to %1").arg(path);
        }
        if (m_followed->state.n > 0)
            tellTotals(*m_followed);
        else if (cluster.state() == OutsideCluster::State::Ended && m_outcome == Program::Outcome::Done)
            problem((Tr::tr("no node came up before the run ended") + u'\n'
                     + cluster.output(m_followed->state.nodes.front().id))
                        .trimmed());
        m_followed.reset();
    }

    void tellTotals(FollowedCluster& followed)
    {
        using ui::text::of;
        const raft::trace::ClusterState& state = followed.state;
        followed.checker.conclude();
        const raft::check::Verdict verdict = followed.checker.verdict();
        m_violations += state.violationCount;
        m_messages += state.packets.sent;
        if (m_judged.empty() || verdict.judged.size() < m_judged.size())
            m_judged = verdict.judged;
        followed.terminal.line(
            Tr::tr("%1: time %2, term %3, leader %4, commit index %5, messages %6, violations %7")
                .arg(followed.cluster->title(), ui::text::clock(followed.cluster->clock().now),
                     of(state.highestTerm), leaderText(state), of(state.highestCommit),
                     of(state.packets.sent), of(state.violationCount)));
        const raft::check::LinearizabilitySummary& history = verdict.linearizability;
        if (std::ranges::count(verdict.judged, raft::trace::Property::Linearizable) == 0)
            return;
        if (verdict.byProperty.contains(raft::trace::Property::Linearizable))
            m_terminal.line(Tr::tr("Clients: the history is not linearizable."));
        else if (history.answered == 0)
            m_terminal.line(Tr::tr("Clients: no request was accepted, so there is no history to check."));
        else if (history.undecided > 0)
            m_terminal.line(Tr::tr("Clients: linearizability is undecided for %1 of %2 keys, because too "
                                   "many outcomes are unknown.")
                                .arg(of(history.undecided), of(history.keys)));
        else
            m_terminal.line(
                Tr::tr("Clients: the history is linearizable (operations: %1, outcome unknown: %2).")
                    .arg(of(history.operations), of(history.operations - history.answered)));
    }

    void tellVerdict()
    {
        m_terminal.line(
            m_messages == 0
                ? Tr::tr("The nodes sent each other no messages, so Raft's rules were not judged.")
                : ui::judgedText(m_judged));
        m_terminal.line(m_violations > 0
                            ? Tr::tr("Safety: %n violations!", nullptr, static_cast<int>(m_violations))
                            : Tr::tr("Safety: no violation was found."));
    }

    const OutsideArguments& m_arguments;
    Terminal m_terminal;
    Program m_program;
    std::optional<FollowedCluster> m_followed;
    std::unique_ptr<app::Recorder> m_recorder;
    QTimer m_tick;
    raft::Duration m_elapsed{};
    std::vector<raft::trace::Property> m_judged; // in every cluster
    std::uint64_t m_violations = 0, m_messages = 0;
    Program::Outcome m_outcome = Program::Outcome::Done;
    QString m_ending, m_recorded;
    bool m_hasEnded = false, m_hasFailure = false, m_hasProblem = false;
};

} // namespace

int followOutside(const OutsideArguments& arguments)
{
    watchForInterrupt();
    return OutsideRun(arguments).run();
}

} // namespace cli
