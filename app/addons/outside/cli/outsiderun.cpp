// SPDX-License-Identifier: MIT
#include "app/addons/outside/cli/outsiderun.h"

#include "app/addons/outside/cli/followedcluster.h"
#include "app/addons/outside/cli/playedcluster.h"
#include "app/addons/outside/golab/gooutput.h"
#include "app/addons/outside/golab/virtual/labbuild.h"
#include "app/cli/interrupt.h"
#include "app/cli/schedulecheck.h"
#include "app/cli/summary.h"
#include "app/cli/tr.h"
#include "app/support/chaos.h"
#include "app/support/console.h"
#include "app/support/recorder.h"
#include "raftcore/analysis/check/verdict.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/narration/violationtext.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/trace/observe/witness.h"

#include <QElapsedTimer>
#include <QEventLoop>
#include <QFileInfo>
#include <QTimer>

namespace cli {

namespace {

using raft::outside::OutsideCluster;
using raft::outside::Program;

// Narrates one cluster, and gives it the scheduled commands.
struct NarratedCluster : FollowedCluster {
    NarratedCluster(std::unique_ptr<OutsideCluster> taken, const OutsideArguments& given)
        : FollowedCluster(std::move(taken))
        , arguments(given)
        , checker(store->header())
        , terminal(given.show.style, given.show.verbose, store.get())
    {
        if (given.chaosSeed)
            chaos.emplace(*given.chaosSeed);
    }

    void narrate()
    {
        const Show& show = arguments.show;
        const bool narrates = !show.quiet && (!arguments.runsTests() || show.verbose || terminal.isJson());
        read([&](const raft::trace::Event& event) {
            checker.observe(event);
            if (narrates || (terminal.isJson() && std::holds_alternative<raft::trace::Violated>(event.body)))
                terminal.tell(event);
            // A deadlocked test says nothing until Go's time-out, which is ten minutes by default.
            const auto* holder = raft::trace::witness::of(event, raft::trace::witness::holds);
            const bool isLasting = holder != nullptr
                && event.t - blocked.try_emplace(holder->text, event.t).first->second
                    > std::chrono::seconds(8);
            if (isLasting && !narrates && !show.quiet && !std::exchange(hasWarned, true)) {
                terminal.tell(event);
                terminal.line(Tr::tr("If the test hangs, press Ctrl+C to see the diagnosis."));
            }
        });
    }

    void command()
    {
        // A tick may come after the end.
        const raft::Time now = std::min(cluster->clock().now, arguments.runFor.value_or(raft::Time::max()));
        for (; due < arguments.schedule.size() && arguments.schedule[due].at <= now; ++due)
            cluster->submit(arguments.schedule[due].make(state));
        if (const auto fault = chaos ? chaos->next(now, state) : std::nullopt)
            cluster->submit(*fault);
    }

    const OutsideArguments& arguments;
    raft::check::TraceChecker checker;
    Terminal terminal;
    std::optional<app::Chaos> chaos;
    std::size_t due = 0;
    std::map<std::string, raft::Time> blocked; // when each place was first seen
    bool hasWarned = false;
};

class OutsideRun : public QEventLoop {
public:
    // With a build, its nodes run in lockstep.
    OutsideRun(const OutsideArguments& arguments, std::shared_ptr<const raft::outside::LabBuild> build)
        : m_arguments(arguments)
        , m_terminal(arguments.show.style, false)
    {
        if (build)
            QTimer::singleShot(0, this, [this, lab = std::move(build)] { startInLockstep(lab); });
        else
            startProgram();
        connect(&m_tick, &QTimer::timeout, this, &OutsideRun::look);
        m_tick.start(10);
        // If the command ends within this time, its last lines come before the diagnosis.
        m_explain.setSingleShot(true);
        m_explain.setInterval(700);
        connect(&m_explain, &QTimer::timeout, this, &OutsideRun::explain);
    }

    int run()
    {
        const int code = exec();
        if (m_program) {
            m_program->stop();
            // The cluster may have refused the last commands after the event loop ended.
            QCoreApplication::sendPostedEvents(&*m_program, QEvent::MetaCall);
        }
        if (m_played != nullptr)
            m_played->conclude();
        if (code != 0)
            return code;
        conclude();
        if (m_skipped > 0 && echoes())
            m_terminal.line(
                Tr::tr("Lines of stack traces left out: %1. --verbose shows them.").arg(m_skipped));
        if (!m_judged.empty())
            tellVerdict();
        if (!m_recorded.isEmpty())
            m_terminal.line(m_recorded);
        if (m_outcome != Program::Outcome::Done)
            Terminal::problem(m_ending);
        else if (!m_ending.isEmpty())
            m_terminal.line(m_ending);
        // Other output has followed these.
        if (!m_explained.empty())
            printDiagnosis(m_terminal, {{}, m_explained});
        explain();
        if (m_hasFailure || m_outcome == Program::Outcome::TestFailed) {
            if (m_arguments.suggestsVirtual())
                suggestVirtualTime(m_terminal);
            return 1;
        }
        return m_hasProblem || m_outcome == Program::Outcome::CouldNotRun ? 3 : 0;
    }

private:
    void startProgram()
    {
        const Program* program = &m_program.emplace(m_arguments.program, raft::scenario::monitors);
        connect(program, &Program::clusterBegan, this, [this] { begin(m_program->takeCluster()); });
        connect(program, &Program::noticed, this, &Terminal::problem);
        connect(program, &Program::printed, this, &OutsideRun::echo);
        connect(program, &Program::finished, this, &OutsideRun::finish);
    }

    void startInLockstep(const std::shared_ptr<const raft::outside::LabBuild>& build)
    {
        auto cluster = std::make_unique<PlayedCluster>(raft::outside::lockstepOptions(
            build, m_arguments.program, {&Terminal::problem, [this](const QString& line) { echo(line); }}));
        m_played = cluster.get();
        m_terminal.line(
            Tr::tr("Your Raft runs in virtual time, with --seed %1.").arg(cluster->trace()->header().seed));
        begin(std::move(cluster));
        m_wall.start();
        if (m_arguments.runFor)
            m_tick.start(0);
    }

    // Commands and chaos look at the run at fixed instants of its own time, so a seed decides them too. A run with an
    // end goes as fast as it can, and one without keeps to the wall clock, so that it can be read.
    void play()
    {
        constexpr raft::Duration period{10'000};
        constexpr std::chrono::milliseconds longestTurn{50}; // then Ctrl+C is looked for
        const std::vector<Timed>& schedule = m_arguments.schedule;
        const auto wall = [this] { return std::chrono::milliseconds(m_wall.elapsed()); };
        for (const auto end = wall() + longestTurn; wall() < end;) {
            const raft::Time now = m_played->clock().now;
            if (const QStringList failures = m_played->failures(); !failures.isEmpty())
                return finish(Program::Outcome::TestFailed, failures.first());
            if (now >= m_arguments.runFor.value_or(raft::Time::max()))
                return quit();
            raft::Time next =
                std::min((now / period + 1) * period, m_arguments.runFor.value_or(raft::Time::max()));
            if (m_followed->due < schedule.size() && schedule[m_followed->due].at > now)
                next = std::min(next, schedule[m_followed->due].at);
            if (!m_arguments.runFor && next > wall())
                return;
            m_played->runUntil(next);
            m_followed->narrate();
            if (m_played->state() == OutsideCluster::State::Running)
                m_followed->command();
        }
    }

    void echo(const QString& line)
    {
        const bool isNoise = m_output.read(line).isNoise && !m_arguments.show.verbose;
        m_skipped += isNoise ? 1 : 0;
        if (echoes() && !isNoise)
            app::console::print(line + u'\n');
    }

    void finish(Program::Outcome outcome, const QString& text)
    {
        m_ending = echoes() ? text.section(u'\n', 0, 0) : text; // the rest repeats the command's output
        m_outcome = outcome;
        quit();
    }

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

    void explain()
    {
        const std::optional<Diagnosis> diagnosis = std::exchange(m_unexplained, std::nullopt);
        if (!diagnosis)
            return;
        printDiagnosis(m_terminal, *diagnosis);
        m_explained << diagnosis->lines.first();
        if (!diagnosis->findings.empty())
            m_explained << QStringLiteral("  ")
                    + app::console::oneLine(diagnosis->findings.front().text.capitalized());
    }

    void begin(std::unique_ptr<OutsideCluster> cluster)
    {
        conclude();
        explain();
        NarratedCluster& followed = m_followed.emplace(std::move(cluster), m_arguments);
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
        if (m_played != nullptr)
            return play();
        m_followed->narrate();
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
        m_followed->narrate();
        const OutsideCluster& cluster = *m_followed->cluster;
        const raft::Time end = cluster.clock().now;
        m_elapsed += end;
        const bool hasFailed = m_followed->hasFailed();
        if (Diagnosis diagnosis = m_followed->diagnosis();
            hasFailed || m_followed->checker.verdict().unconfirmed > 0 || !diagnosis.findings.empty()) {
            m_unexplained = std::move(diagnosis);
            m_explain.start();
        }
        if (hasFailed && !m_hasFailure && !m_recorder && m_arguments.program.untilFailure)
            record(unusedRecordingName(cluster.title()).toStdString());
        m_hasFailure = m_hasFailure || hasFailed;
        if (const std::unique_ptr<app::Recorder> recorder = std::move(m_recorder)) {
            const QString path = QString::fromStdString(recorder->path());
            if (const auto finished = recorder->finish(end); !finished)
                problem(QString::fromStdString(finished.error().message));
            else if (!path.endsWith(u".gz") && QFileInfo(path).size() > 10'000'000)
                m_recorded =
                    Tr::tr("Recorded %1 to %2. A name that ends with .gz makes it about 20 times smaller.")
                        .arg(cluster.title(), path);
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

    void tellTotals(NarratedCluster& followed)
    {
        using ui::text::of;
        const raft::trace::ClusterState& state = followed.state;
        followed.checker.conclude();
        const raft::check::Verdict verdict = followed.checker.verdict();
        m_violations += state.violationCount;
        m_messages += state.packets.sent;
        if (m_judged.empty() || verdict.judged.size() < m_judged.size())
            m_judged = verdict.judged;
        const bool isRead = std::ranges::contains(verdict.judged, raft::trace::Property::CommitRule);
        const auto ifKnown = [isRead](const auto& number) {
            return number.isZero() && !isRead ? Tr::tr("unknown") : QString(of(number));
        };
        followed.terminal.line(
            Tr::tr("%1: time %2, term %3, leader %4, commit index %5, messages %6, violations %7")
                .arg(followed.cluster->title(), ui::text::clock(followed.cluster->clock().now),
                     ifKnown(state.highestTerm),
                     state.leader() == nullptr && !isRead ? Tr::tr("unknown") : leaderText(state),
                     ifKnown(state.highestCommit), of(state.packets.sent), of(state.violationCount)));
        const raft::check::LinearizabilitySummary& history = verdict.linearizability;
        if (!std::ranges::contains(verdict.judged, raft::trace::Property::Linearizable))
            return;
        if (verdict.byProperty.contains(raft::trace::Property::Linearizable))
            m_terminal.line(Tr::tr("Clients: the history is not linearizable."));
        else if (history.answered == 0)
            m_terminal.line(Tr::tr("Clients: no request was accepted, so there is no history to check."));
        else if (history.undecided > 0)
            m_terminal.line(Tr::tr("Clients: linearizability is undecided for %1 of %Ln keys, because too "
                                   "many outcomes are unknown.",
                                   nullptr, static_cast<int>(history.keys))
                                .arg(of(history.undecided)));
        else
            m_terminal.line(
                Tr::tr("Clients: the history is linearizable (operations: %1, outcome unknown: %2).")
                    .arg(of(history.operations), of(history.operations - history.answered)));
    }

    void tellVerdict()
    {
        if (m_messages == 0)
            m_terminal.line(
                Tr::tr("The nodes sent each other no messages, so Raft's rules were not judged."));
        else if (m_arguments.show.verbose)
            m_terminal.line(ui::judgedText(m_judged));
        else if (!std::ranges::contains(m_judged, raft::trace::Property::CommitRule))
            m_terminal.line(Tr::tr("Some messages could not be read, so most checks were skipped."));
        m_terminal.line(m_violations > 0
                            ? Tr::tr("Safety: %n violations!", nullptr, static_cast<int>(m_violations))
                            : Tr::tr("Safety: no violation was found."));
    }

    const OutsideArguments& m_arguments;
    Terminal m_terminal;
    std::optional<Program> m_program;
    PlayedCluster* m_played = nullptr; // in place of a program; m_followed owns it
    QElapsedTimer m_wall;
    std::optional<NarratedCluster> m_followed;
    std::unique_ptr<app::Recorder> m_recorder;
    QTimer m_tick, m_explain;
    raft::outside::GoOutput m_output;
    std::uint64_t m_skipped = 0;
    std::optional<Diagnosis> m_unexplained;
    QStringList m_explained; // in short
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
    warnOfLateCommands(arguments.schedule, arguments.runFor);
    if (!arguments.program.play || !arguments.program.isVirtual)
        return OutsideRun(arguments, nullptr).run();
    const auto build = raft::outside::buildVirtual(arguments.program, isInterrupted);
    if (!build) {
        Terminal::problem(QString::fromStdString(build.error().message));
        return 3;
    }
    if ((*build)->misfit.isEmpty())
        return OutsideRun(arguments, *build).run();
    Terminal::problem((*build)->misfit);
    OutsideArguments inRealTime = arguments;
    inRealTime.program.isVirtual = false;
    return OutsideRun(inRealTime, nullptr).run();
}

} // namespace cli
