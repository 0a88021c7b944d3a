// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/judge.h"
#include "raftcore/trace/store.h"

#include <algorithm>

// Counts outages and requests without the index: it folds the raw events, and looks at the whole state at the end of
// each instant. Only whether links and disks let a leader commit is the judge's word, which forks test elsewhere.
namespace counted {

using namespace raft;
using namespace raft::trace;

struct Gap {
    Time from{}, until{};
};

struct Moment {
    Time at{};
    bool hasCommit = false, canCommit = false, hasWaitingWrite = false, hasVictory = false;
    Duration limit{};
};

inline Moment momentOf(const ClusterState& state, std::uint64_t lastCommit)
{
    const auto nodeOf = [&state, common = state.rules()](const NodeId& id) {
        const NodeState* node = state.node(id);
        return node == nullptr ? index::Judge::Node()
                               : index::Judge::Node{node->currentTerm,
                                                    node->up,
                                                    node->paused,
                                                    node->hasLostDisk(),
                                                    node->ownRules.empty() ? common : state.rulesOf(id),
                                                    node->role};
    };
    const index::Judge judge(nodeOf, {state, state.t});
    const NodeState* leader = nullptr;
    for (const NodeState& node : state.nodes) {
        if (node.role == Role::Leader && judge.canCommit(node.id, node.configuration).isPossible()
            && (leader == nullptr || node.currentTerm > leader->currentTerm))
            leader = &node;
    }
    Moment moment{.at = state.t,
                  .limit = state.tuningOf(leader != nullptr ? leader->id : NodeId()).electionTimeoutMax};
    if (leader == nullptr)
        return moment;
    moment.canCommit = true;
    moment.hasWaitingWrite =
        (leader->log.lastIndex() > leader->commitIndex && leader->log.lastTerm() == leader->currentTerm)
        || std::ranges::any_of(state.requests, [&](const PendingRequest& each) {
               return each.request.op == ClientOp::Append && each.event > lastCommit
                   && leader->configuration.isMember(each.node) && judge.reaches(leader->id, each.node);
           });
    return moment;
}

inline std::vector<Moment> momentsOf(const TraceStore& run)
{
    std::vector<Moment> moments;
    ClusterState state(run.header());
    std::uint64_t lastCommit = 0;
    bool hasCommit = false, hasVictory = false;
    const auto endInstant = [&] {
        if (moments.empty() && !hasVictory)
            return;
        moments.push_back(momentOf(state, lastCommit));
        moments.back().hasCommit = std::exchange(hasCommit, false);
        moments.back().hasVictory = std::exchange(hasVictory, false);
    };
    run.forEach(1, run.size(), [&](const Event& event) {
        if (event.t != state.t)
            endInstant();
        if (const auto* commit = std::get_if<CommitAdvanced>(&event.body); commit != nullptr
            && (commit->to > state.highestCommit
                || (state.violationCount > 0 && state.leader() == state.node(event.node)
                    && state.leader()->log.termAt(commit->to) == state.leader()->currentTerm))) {
            hasCommit = true;
            lastCommit = event.n;
        }
        const auto* role = std::get_if<RoleChanged>(&event.body);
        hasVictory = hasVictory || (role != nullptr && role->to == Role::Leader);
        state.apply(event);
        return true;
    });
    endInstant();
    return moments;
}

// One that lasts to the last moment ends `now`.
inline std::vector<Gap> outagesOf(const std::vector<Moment>& all, Time now)
{
    const auto isBlocked = [](const Moment& each) { return !each.canCommit || each.hasWaitingWrite; };
    std::vector<Gap> gaps;
    for (auto first = std::ranges::find_if(all, isBlocked); first != all.end();) {
        const auto end = std::find_if(first + 1, all.end(),
                                      [&](const Moment& each) { return each.hasCommit || !isBlocked(each); });
        const Time until = end != all.end() ? end->at : now;
        const auto unable = std::find_if(first, end, [](const Moment& each) { return !each.canCommit; });
        const bool wasStillServing =
            end != all.end() && !end->canCommit && std::none_of(first, end, std::mem_fn(&Moment::hasVictory));
        if (until - first->at > std::prev(end)->limit)
            gaps.push_back({first->at, until});
        else if (unable != end && !wasStillServing)
            gaps.push_back({unable->at, until});
        first = std::find_if(end, all.end(), isBlocked);
    }
    return gaps;
}

inline std::vector<Gap> outagesOf(const TraceStore& run)
{
    return outagesOf(momentsOf(run), run.lastTime());
}

inline Duration timeIn(const std::vector<Gap>& gaps, Time from, Time to)
{
    Duration sum{};
    for (const Gap& gap : gaps)
        sum += std::max(Duration(), std::min(gap.until, to) - std::max(gap.from, from));
    return sum;
}

struct Answered {
    Time sent{}, at{};
    std::uint64_t request = 0; // the event of its last attempt
    bool isWrite = false, isAccepted = false;
};

inline std::vector<Answered> repliesOf(const TraceStore& run)
{
    std::map<std::pair<std::string, std::uint64_t>, Answered> open;
    std::vector<Answered> all;
    run.forEach(1, run.size(), [&](const Event& event) {
        if (const auto* request = std::get_if<Requested>(&event.body)) {
            const Answered first{.sent = event.t, .isWrite = request->op == ClientOp::Append};
            open.try_emplace({request->client, request->serial}, first).first->second.request = event.n;
        } else if (const auto* reply = std::get_if<Responded>(&event.body);
                   reply != nullptr && open.contains({reply->client, reply->serial})) {
            all.push_back(open.at({reply->client, reply->serial}));
            all.back().at = event.t;
            all.back().isAccepted = reply->outcome == Outcome::Ok;
            if (reply->outcome != Outcome::Unknown)
                open.erase({reply->client, reply->serial});
        }
        return true;
    });
    return all;
}

} // namespace counted
