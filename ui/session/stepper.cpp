// SPDX-License-Identifier: MIT
#include "ui/session/stepper.h"

#include "raftcore/analysis/narration/steps.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/outlook.h"
#include "raftcore/cluster/breakpointdesk.h"
#include "raftcore/cluster/lab/labcluster.h"
#include "raftcore/cluster/lab/rebuild.h"

#include <algorithm>

namespace ui {

namespace cluster = raft::cluster;
using why::LookAhead;

namespace {

template <class Kind>
const Kind* onlyCommand(const Stepper::Commands& commands)
{
    return commands.size() == 1 ? std::get_if<Kind>(&commands.front()) : nullptr;
}

// How long a step waits for an event that should be there. A live cluster may take another course than its fork.
raft::Duration patienceIn(const raft::trace::ClusterState& state)
{
    raft::Duration patience = LookAhead::shortestLook;
    for (const raft::trace::NodeState& node : state.nodes)
        patience = std::max(patience, LookAhead::waitsInARow * state.tuningOf(node.id).electionTimeoutMax);
    return patience;
}

// Stepping from message to message must be quick, but a live run has to be rebuilt for each look ahead.
bool isHeartbeatCertain(const raft::trace::ClusterState& state)
{
    return state.faults.empty() && state.leader() && !state.leader()->progress.empty()
        && std::ranges::all_of(state.nodes, &raft::trace::NodeState::up);
}

} // namespace

struct Stepper::Fork {
    std::optional<LookAhead> ahead;
    std::size_t commands = 0; // in the Lab's schedule when it was forked

    // False if the run cannot be repeated. The cluster must stand still.
    bool catchUp(const cluster::Cluster& original, const Session::MakeObservers& make,
                 const LookAhead::IsCanceled& isCanceled)
    {
        const std::uint64_t n = original.trace()->size();
        const auto* lab = dynamic_cast<const cluster::LabCluster*>(&original);
        std::vector<cluster::Planned> schedule = lab ? lab->schedule() : std::vector<cluster::Planned>();
        if (lab && ahead && commands == schedule.size() && ahead->catchUp(n, isCanceled))
            return true;
        commands = schedule.size();
        auto observers = make ? make() : cluster::LabCluster::Observers();
        if (lab
            && !lab->isRebuilt()) { // LabCluster::fork() would drop the user's commands that are still to be replayed.
            cluster::LabOptions options = lab->options();
            options.schedule = std::move(schedule);
            return ahead.emplace(std::make_unique<cluster::Lab>(std::move(options), std::move(observers)))
                .catchUp(n, isCanceled);
        }
        auto rebuilt = cluster::rebuildLab(*original.trace(), n, std::move(observers),
                                           [&](double) { return !isCanceled(); });
        return rebuilt.lab && ahead.emplace(std::move(rebuilt.lab)).catchUp(n, isCanceled);
    }
};

Stepper::Stepper(Session& session, Hooks hooks)
    : m_session(session)
    , m_cluster(*session.cluster())
    , m_hooks(std::move(hooks))
{
    connect(cluster::BreakpointDesk::of(&m_cluster), &cluster::BreakpointDesk::stopped, this,
            [this] { m_hitBreakpoint = true; });
}

void Stepper::submit(const Commands& commands)
{
    const bool wasBusy = isBusy();
    if (onlyCommand<cluster::command::Pause>(commands)) {
        m_hooks.deliver(commands);
        stop();
    } else {
        m_waiting.push_back({commands});
        takeWaiting();
    }
    if (isBusy() != wasBusy)
        Q_EMIT m_session.transportChanged();
}

void Stepper::afterwards(std::function<void()> move, std::optional<Step::Until> until)
{
    m_waiting.push_back({until ? Commands{Step{*until}} : Commands(), std::move(move)});
}

void Stepper::stop()
{
    m_job.abandon();
    std::erase_if(m_waiting, [](const Waiting& each) {
        return each.move || onlyCommand<Step>(each.commands)
            || onlyCommand<cluster::command::Resume>(each.commands);
    });
    takeWaiting();
}

void Stepper::takeWaiting()
{
    while (!isBusy() && !m_waiting.empty()) {
        const auto [next, move] = std::move(m_waiting.front());
        m_waiting.pop_front();
        if (move) {
            const std::deque<Waiting> later =
                std::exchange(m_waiting, {}); // The move's own commands come first.
            move();
            m_waiting.append_range(later);
            continue;
        }
        if (const Step* step = onlyCommand<Step>(next)) {
            step->until == Step::Until::Input ? beginSingle(*step) : lookAhead(*step);
            continue;
        }
        if (!std::ranges::all_of(next, cluster::isOfTheClock))
            m_fork.reset();
        m_hooks.deliver(next);
    }
}

void Stepper::beginSingle(Step step)
{
    step.within = longestStepWait;
    m_hooks.deliver({cluster::command::Pause{}});
    m_job.start([this, step](const raft::Job::Context&) {
        m_cluster.waitForCommands();
        return [this, step] {
            m_hooks.showPresent();
            m_hooks.showStepAfter(m_session.state().n) ? finish(step, {}) : run(step, true);
        };
    });
}

void Stepper::lookAhead(Step step)
{
    m_hooks.deliver({cluster::command::Pause{}});
    const raft::trace::ClusterState& state = m_session.state();
    step.within = patienceIn(state);
    const bool isOwnLab = m_session.isLab() && m_session.header().knows(raft::trace::Known::Rules);
    const bool isImminent =
        !m_session.isLab() && step.until == Step::Until::Delivery && isHeartbeatCertain(state);
    m_job.start(
        [=, this, shown = state.n, fork = m_fork ? std::exchange(m_fork, {}) : std::make_shared<Fork>()](
            const raft::Job::Context& job) -> raft::Job::Callback {
            const LookAhead::IsCanceled isCanceled = [&job] { return job.isCanceled(); };
            m_cluster.waitForCommands();
            if ((isImminent && shown == m_cluster.trace()->size())
                || !fork->catchUp(m_cluster, m_hooks.makeObservers, isCanceled))
                return [this, step] { run(step, false); };
            const why::Outlook outlook = fork->ahead->find(step.until, isCanceled);
            if (!outlook.at)
                return [this, step, answer = QString(outlook.answer)] { finish(step, answer); };
            return [this, step, fork, isOwnLab, wait = *outlook.at - m_cluster.clock().now] {
                m_fork = fork;
                run({step.until, step.within + std::max(wait, raft::Duration()), step.countsActs}, isOwnLab);
            };
        });
}

void Stepper::run(Step step, bool isCertain)
{
    const std::uint64_t first = m_cluster.trace()->size() + 1;
    const raft::Time start = m_cluster.clock().now;
    cluster::StepGoal goal;
    goal.noteTerm(m_session.state().highestTerm);
    m_hitBreakpoint = false;
    m_hooks.deliver({step});
    m_job.start([=, this](const raft::Job::Context& job) mutable {
        m_cluster.waitForCommands();
        while (m_cluster.clock().stepping && !job.isCanceled())
            QThread::msleep(1);
        m_cluster.waitForCommands(); // A breakpoint that ended the step has been reported after this.
        bool hasCome = isCertain;
        m_cluster.trace()->forEach(first, m_cluster.trace()->size(), [&](const raft::trace::Event& event) {
            hasCome = hasCome || goal.isReachedBy(event, step.until)
                || (step.until == Step::Until::Delivery
                    && std::holds_alternative<raft::trace::PacketLost>(event.body));
            return !hasCome && !job.isCanceled();
        });
        return [this, step, first, hasCome, passed = m_cluster.clock().now - start] {
            // The cluster's last turn may hold more than one step, such as a write and the crash that it sets off.
            if (step.until == Step::Until::Input && m_hooks.showStepAfter(first - 1))
                return finish(step, {});
            if (step.until == Step::Until::Input && !m_hitBreakpoint) {
                const bool hasMoved = m_cluster.trace()->size() >= first;
                if (hasMoved && passed < step.within) // From a node's viewpoint, the others' steps pass by.
                    return run({step.until, step.within - passed, step.countsActs}, true);
                const QString words = step.within == longestStepWait && !hasMoved
                    ? tr("Nothing happens in the next %1 unless you give a command.")
                    : tr("The cluster ran for %1 without such an event. Step again to go on.");
                return finish(step, words.arg(QString(text::duration(longestStepWait))));
            }
            m_hooks.showPresent();
            finish(step,
                   hasCome || m_hitBreakpoint
                       ? QString()
                       : tr("The cluster ran for %1 without such an event. Step again to go on.")
                             .arg(QString(text::duration(passed))));
        };
    });
}

void Stepper::finish(Step step, const QString& answer)
{
    if (!answer.isEmpty()) {
        // A key that is held down asks the same question many times.
        m_waiting.erase(m_waiting.begin(), std::ranges::find_if(m_waiting, [&step](const Waiting& each) {
                            const Step* next = onlyCommand<Step>(each.commands);
                            return !next || next->until != step.until;
                        }));
        Q_EMIT m_session.stepGivenUp(answer);
    }
    takeWaiting();
    Q_EMIT m_session.transportChanged();
}

void endStep(Session& session)
{
    if (!session.hasCluster() || !session.cluster()->controlsTime())
        return;
    session.cluster()->waitForCommands();
    if (session.cluster()->clock().paused) // A step pauses the clock.
        session.submitNow({cluster::command::Pause{}});
}

} // namespace ui
