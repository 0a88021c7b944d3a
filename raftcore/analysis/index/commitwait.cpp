// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/commitwait.h"

#include "raftcore/analysis/index/judge.h"

#include <algorithm>

namespace raft::index {

using namespace trace;

namespace {

// A leader does not try to commit entries of earlier terms by themselves (§5.4.2), so those do not count as waiting.
std::optional<Index> firstUncommittedOwnEntry(const NodeState& leader)
{
    if (leader.log.lastIndex() <= leader.commitIndex || leader.log.lastTerm() != leader.currentTerm)
        return std::nullopt;
    Index first = std::max(leader.commitIndex.next(), leader.log.firstIndex());
    while (first < leader.log.lastIndex() && leader.log.termAt(first) != leader.currentTerm)
        first = first.next();
    return first;
}

} // namespace

std::optional<CommitWait> overdueCommit(const ClusterState& state, const NodeState& leader,
                                        const Outages& outages)
{
    const Outage* outage = outageAt(outages, state.t);
    if (outage == nullptr || outage->length(state.t) <= state.tuningOf(leader.id).electionTimeoutMax)
        return std::nullopt;
    if (const std::optional<Index> entry = firstUncommittedOwnEntry(leader))
        return CommitWait{outage->length(state.t), *entry, leader.id};
    const Judge judge(state);
    const auto waiting = std::ranges::find_if(state.requests, [&](const PendingRequest& pending) {
        return pending.request.op == ClientOp::Append && judge.reaches(leader.id, pending.node);
    });
    if (waiting == state.requests.end())
        return std::nullopt;
    return CommitWait{outage->length(state.t), {}, waiting->node};
}

} // namespace raft::index
