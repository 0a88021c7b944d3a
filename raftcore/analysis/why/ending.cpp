// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/ending.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/why/questions.h"
#include "raftcore/trace/history.h"
#include "raftcore/trace/leadership.h"

#include <algorithm>

namespace ui::why {

namespace {

using raft::trace::ClusterState;
using raft::trace::Event;
using raft::trace::NodeState;
using raft::trace::TraceStore;

bool hasHappenedSince(raft::Time since, const ClusterState& state, const TraceStore& store,
                      const Evidence::Test& test)
{
    bool isFound = false;
    store.forEach(store.firstAtOrAfter(since), state.n, [&](const Event& event) {
        isFound = test(event);
        return !isFound;
    });
    return isFound;
}

bool isVictory(const Event& event)
{
    const auto* change = std::get_if<raft::RoleChanged>(&event.body);
    return change != nullptr && change->to == raft::Role::Leader;
}

// Some running node exchanges messages with a majority, so an election can succeed.
bool isElectionPossible(const ClusterState& state)
{
    const raft::index::Judge judge(state);
    return std::ranges::any_of(state.nodes,
                               [&](const NodeState& node) { return judge.reachesMajority(node); });
}

bool isLeaderlessSince(raft::Time since, const ClusterState& state,
                       const std::shared_ptr<const TraceStore>& store)
{
    return !hasHappenedSince(since, state, *store, isVictory)
        && leaderInForce(raft::trace::History(store).stateAt(since)) == nullptr;
}

// The leader's oldest uncommitted entry was already waiting then.
bool isUncommittedSince(raft::Time since, const ClusterState& state, const NodeState& leader,
                        const TraceStore& store)
{
    const auto isProgress = [&leader](const Event& event) {
        const auto* appended = std::get_if<raft::EntryAppended>(&event.body);
        return event.node == leader.id
            && (raft::holdsAny<raft::CommitAdvanced, raft::RoleChanged>(event.body)
                || (appended != nullptr && appended->index == leader.commitIndex.next()));
    };
    return leader.log.lastIndex() > leader.commitIndex && !hasHappenedSince(since, state, store, isProgress);
}

// It has been paused or without a majority since then, and no other node has replaced it.
bool isCutOffSince(raft::Time since, const ClusterState& state, const NodeState& leader,
                   const TraceStore& store)
{
    const auto isChange = [](const Event& event) {
        return raft::holdsAny<raft::trace::FaultBegan, raft::trace::Stopped, raft::CommitAdvanced>(
            event.body);
    };
    return !raft::index::Judge(state).reachesMajority(leader)
        && !hasHappenedSince(since, state, store, isChange);
}

// Several leaders were elected since then and appended entries, but none of them committed one.
bool areLeadersFailingSince(raft::Time since, const ClusterState& state, const TraceStore& store)
{
    int victories = 0;
    bool hasAppended = false;
    const bool hasCommitted = hasHappenedSince(since, state, store, [&](const Event& event) {
        victories += isVictory(event) ? 1 : 0;
        hasAppended = hasAppended || std::holds_alternative<raft::EntryAppended>(event.body);
        return std::holds_alternative<raft::CommitAdvanced>(event.body);
    });
    return !hasCommitted && hasAppended && victories >= 3;
}

bool isStuck(const ClusterState& state, raft::Time now, const std::shared_ptr<const TraceStore>& store)
{
    if (!isElectionPossible(state))
        return true;
    // This leaves time for an election and for one split vote.
    const raft::Time since = now - 3 * state.tuning.electionTimeoutMax;
    if (since < raft::Time())
        return false;
    if (areLeadersFailingSince(std::max(raft::Time(), now - 10 * state.tuning.electionTimeoutMax), state,
                               *store))
        return true;
    const NodeState* leader = leaderInForce(state);
    return leader == nullptr
        ? isLeaderlessSince(since, state, store)
        : isUncommittedSince(since, state, *leader, *store) || isCutOffSince(since, state, *leader, *store);
}

// A tester may shut all its servers down after the test. Recordings without its verdict include that.
std::uint64_t lastEventOfTest(const TraceStore& store)
{
    constexpr raft::Duration closingTime{3'000'000}, betweenServers{500'000};
    std::vector<std::pair<std::uint64_t, raft::Time>> stops;
    store.forEach(store.firstAtOrAfter(store.lastTime() - closingTime), store.size(),
                  [&](const Event& event) {
                      if (std::holds_alternative<raft::trace::Stopped>(event.body))
                          stops.emplace_back(event.n, event.t);
                      else if (raft::holdsAny<raft::trace::Started, raft::trace::Witnessed>(event.body))
                          stops.clear();
                      return true;
                  });
    while (stops.size() > 1 && stops[1].second - stops[0].second > betweenServers)
        stops.erase(stops.begin());
    return stops.size() > store.header().nodes.size() / 2 ? stops.front().first - 1 : store.size();
}

} // namespace

std::uint64_t lastEventOfRun(const TraceStore& store)
{
    // A node that was shut down earlier is a part of the story.
    constexpr raft::Duration closingTime{1'000'000};
    // The recording of an embedded node just ends with its process, and merging marks that as a kill.
    const bool areKillsEndings =
        !store.header().knows(raft::trace::Known::Faults) && store.header().knows(raft::trace::Known::Timers);
    std::uint64_t last = store.size();
    store.forEach(store.firstAtOrAfter(store.lastTime() - closingTime), store.size(),
                  [&](const Event& event) {
                      const auto* stopped = std::get_if<raft::trace::Stopped>(&event.body);
                      if (stopped != nullptr
                          && (areKillsEndings || std::holds_alternative<raft::why::Shutdown>(stopped->why)))
                          last = std::min(last, event.n - 1);
                      else if (std::holds_alternative<raft::trace::Started>(event.body))
                          last = store.size();
                      return true;
                  });
    return store.header().importedFrom == "tap" ? lastEventOfTest(store) : last;
}

std::optional<Question> questionIfStuck(const ClusterState& state, raft::Time now,
                                        const std::shared_ptr<const TraceStore>& store)
{
    if (state.n == 0 || !isStuck(state, now, store))
        return std::nullopt;
    const raft::index::RunIndex index = indexOf(*store);
    for (const Question& question : questionsFor({}, Evidence(state, now, *store, index))) {
        // A violation is reported by itself, and neither a fault nor an old leader is what a run is stuck on.
        if (question.ask != Ask::Event && question.ask != Ask::Fault && question.ask != Ask::TwoLeaders)
            return question;
    }
    return std::nullopt;
}

} // namespace ui::why
