// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/outlook.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/commitstatus.h"
#include "raftcore/analysis/why/evidence.h"
#include "raftcore/trace/faultof.h"
#include "raftcore/trace/leadership.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

using Until = LookAhead::Until;

// An idle cluster of five records about 500 events in a second of its time. So these limits are about two hours for
// what is scheduled, and ten minutes for what only chance can bring.
constexpr std::uint64_t maxEventsAhead = 4'000'000;
constexpr std::uint64_t maxEventsForChance = 300'000;

// The time by which everything that is scheduled has had its effect.
class Horizon {
public:
    explicit Horizon(cluster::Lab& lab) : m_lab(lab), m_lastCommand(lab.now())
    {
        for (const cluster::Planned& planned : lab.schedule())
            m_lastCommand = std::max(m_lastCommand, planned.at);
        m_lastChange = m_lastCommand;
    }

    // Call it before each step, because a step may begin a longer wait.
    bool isReached()
    {
        const auto& items = m_lab.core().queue().items();
        auto last = items.rbegin();
        for (; last != items.rend() && std::holds_alternative<cluster::item::FaultOver>(last->second);
             ++last) {
            if (m_lab.now() <= m_lastCommand) // The later rounds of a repeating fault would never end.
                m_lastChange = std::max(m_lastChange, last->first.at);
        }
        if (last != items.rend())
            m_longestWait = std::max(m_longestWait, last->first.at - m_lab.now());
        return (m_lab.now() - m_lastChange) / LookAhead::waitsInARow > m_longestWait;
    }
    Duration longestWait() const { return m_longestWait; }

private:
    cluster::Lab& m_lab;
    Time m_lastCommand;
    Time m_lastChange{};
    Duration m_longestWait = LookAhead::shortestLook / LookAhead::waitsInARow;
};

// Whether neither chance nor a later input can change how the cluster behaves.
bool isSteady(const ClusterState& state, cluster::Lab& lab)
{
    const auto isConstant = [](const ActiveFault& active) {
        const auto is = [&active](const auto&... kinds) {
            return (std::holds_alternative<std::decay_t<decltype(kinds)>>(active.fault) || ...);
        };
        return is(fault::Down{}, fault::Pause{}, fault::Cut{}, fault::Partition{}, fault::Hold{},
                  fault::HoldTimer{}, fault::StallDisk{});
    };
    const auto isInput = [](const cluster::Item& item) {
        return holdsAny<cluster::item::StreamTick, cluster::item::RepeatDue>(item);
    };
    const NodeState* leader = state.leader();
    const auto mayMissHeartbeat = [&](const NodeState& node) {
        return leader
            && state.tuningOf(leader->id).heartbeatInterval + 2 * lab.trace()->header().jitter
            >= state.tuningOf(node.id).electionTimeoutMin;
    };
    return std::ranges::all_of(state.faults, isConstant) && !lab.core().queue().anyUntil(Time::max(), isInput)
        && std::ranges::none_of(state.nodes, mayMissHeartbeat);
}

Text missingMajority(const ClusterState& state)
{
    switch (deadlockOf(state)) {
    case Deadlock::TooFewRunning:
        return Tr::tr("too few voters are running");
    case Deadlock::NoMajority:
        return rules::hasOwnQuorums(state) ? Tr::tr("no node can get enough votes")
                                           : Tr::tr("no node can reach a majority");
    case Deadlock::NoWinner:
        return Tr::tr("no node can get enough votes");
    case Deadlock::None:
        break;
    }
    return {};
}

Text stoppedTimers(const ClusterState& state)
{
    if (state.electionsByHand)
        return Tr::tr("elections are by hand, so no node times out");
    const auto mayTimeOut = [&state](const NodeId& id) {
        return isRunning(state.node(id)) && !faultOf<fault::HoldTimer>(state, id);
    };
    return std::ranges::any_of(votersOf(*state.members()), mayTimeOut)
        ? Text()
        : Tr::tr("no voter's election timer can expire");
}

Text whyLeaderCommitsNothing(const ClusterState& state, const NodeState& leader)
{
    const Text who = text::of(leader.id);
    if (!raft::index::canCommit(state, leader))
        return Tr::tr("too few voters can acknowledge an entry of %1").arg(who);
    if (leader.log.lastIndex() <= leader.commitIndex)
        return Tr::tr("%1 has no new entry to commit").arg(who);
    return leader.log.termAt(leader.log.lastIndex()) != leader.currentTerm
        ? Tr::tr("%1 has no entry of its own term (§5.4.2)").arg(who)
        : Text();
}

// What the fork did while the event did not come.
struct Meanwhile {
    bool hasSent = false;
    Time lastProgress{}; // the latest change of a term or commit index
    bool isAtRest = false;
};

// The words after "because", from the state in which the fork has ended up. Empty if no cause is known.
Text causeOfAbsence(Until until, const ClusterState& state, const Meanwhile& meanwhile)
{
    if (std::ranges::none_of(state.nodes, [](const NodeState& node) { return isRunning(&node); }))
        return Tr::tr("no node is running");
    if (until == Until::Violation)
        return meanwhile.isAtRest ? Tr::tr("the cluster comes to rest without a new violation") : Text();
    const NodeState* leader = isRunning(leaderInForce(state)) ? leaderInForce(state) : nullptr;
    Text timers = stoppedTimers(state);
    if (until == Until::Delivery) {
        if (meanwhile.hasSent || !state.inFlight.empty())
            return Tr::tr("every message is lost or has to wait");
        return leader || timers.isEmpty() ? Tr::tr("no node has anything to send") : timers;
    }
    Text majority = missingMajority(state);
    const bool needsElection = until == Until::Leader
        || (until == Until::Commit && !(leader && raft::index::canCommit(state, *leader)));
    if (needsElection && !majority.isEmpty())
        return majority;
    if (until == Until::Commit && leader)
        return whyLeaderCommitsNothing(state, *leader);
    const auto candidate = std::ranges::find_if(
        state.nodes, [](const NodeState& node) { return isRunning(&node) && isCampaigning(node); });
    if (!timers.isEmpty() && candidate != state.nodes.end()
        && (until == Until::Commit || until == Until::Leader))
        return Tr::tr("%1 gets too few votes, and no timer starts another election")
            .arg(text::of(candidate->id));
    if (!timers.isEmpty())
        return until == Until::Commit ? Tr::tr("there is no leader, and %1").arg(timers) : timers;
    // Without a leader, only PreVote keeps a node that lacks a majority from beginning a term.
    return leader ? Tr::tr("%1 keeps its followers with heartbeats").arg(text::of(leader->id)) : majority;
}

Text absenceWords(Until until, const Text& cause, std::optional<Duration> within)
{
    const auto sentence = [&](const Text& ever, const Text& soon) {
        const Text claim =
            within ? soon.arg(text::duration(std::chrono::floor<std::chrono::seconds>(*within))) : ever;
        return cause.isEmpty() ? Tr::tr("%1, unless you step in.").arg(claim)
                               : Tr::tr("%1, because %2.").arg(claim, cause);
    };
    switch (until) {
    case Until::Commit:
        return sentence(Tr::tr("Nothing will be committed"),
                        Tr::tr("Nothing will be committed in the next %1"));
    case Until::Leader:
        return sentence(Tr::tr("No leader will be elected"),
                        Tr::tr("No leader will be elected in the next %1"));
    case Until::Election:
        return sentence(Tr::tr("No election will start"), Tr::tr("No election will start in the next %1"));
    case Until::Term:
        return sentence(Tr::tr("No new term will begin"), Tr::tr("No new term will begin in the next %1"));
    case Until::Violation:
        return sentence(Tr::tr("No property will be violated"),
                        Tr::tr("No property will be violated in the next %1"));
    case Until::Delivery:
        return sentence(Tr::tr("No message will arrive"), Tr::tr("No message will arrive in the next %1"));
    case Until::Input:
        break;
    }
    return {};
}

} // namespace

bool LookAhead::catchUp(std::uint64_t n, const IsCanceled& isCanceled)
{
    const TraceStore& store = *m_lab->trace();
    while (store.size() < n && !isCanceled() && m_lab->step()) { }
    m_seen += store.forEach(m_seen + 1, n, [&](const trace::Event& event) {
        m_goal.isReachedBy(event, Until::Input);
        return !isCanceled();
    });
    return store.size() == n;
}

Outlook LookAhead::find(Until until, const IsCanceled& isCanceled)
{
    const TraceStore& store = *m_lab->trace();
    const std::uint64_t first = store.size();
    const Time start = m_lab->now();
    Outlook outlook;
    Meanwhile meanwhile;
    m_lab->setWatcher([&](const trace::Event& event) {
        m_seen = event.n;
        if (m_goal.isReachedBy(event, until))
            outlook.at = event.t;
        meanwhile.hasSent = meanwhile.hasSent || std::holds_alternative<PacketSent>(event.body);
        if (holdsAny<TermChanged, CommitAdvanced>(event.body))
            meanwhile.lastProgress = event.t;
    });
    std::uint64_t steps = 0; // They count too, because a step need not record an event.
    const auto advance = [&](std::uint64_t limit) {
        return !outlook.at && std::max(++steps, store.size() - first) < limit && !isCanceled()
            && m_lab->step();
    };
    Horizon horizon(*m_lab);
    while (!horizon.isReached() && advance(maxEventsAhead)) { }

    Text cause;
    bool isForever = !m_lab->nextTime();
    if (!outlook.at && !m_lab->program()) { // Another program's reasons are unknown.
        ClusterState state(store.header());
        store.forEach(1, store.size(), [&](const trace::Event& event) {
            state.apply(event);
            return !isCanceled();
        });
        meanwhile.isAtRest = isForever || meanwhile.lastProgress + 2 * horizon.longestWait() < m_lab->now();
        if (state.repeating.empty()) // Otherwise the state of one instant explains nothing.
            cause = causeOfAbsence(until, state, meanwhile);
        isForever = isForever || (horizon.isReached() && !cause.isEmpty() && isSteady(state, *m_lab));
        while (!isForever && advance(maxEventsForChance)) { }
    }
    m_lab->setWatcher({});
    if (!outlook.at)
        outlook.answer =
            absenceWords(until, cause, isForever ? std::nullopt : std::optional(m_lab->now() - start));
    return outlook;
}

} // namespace ui::why
