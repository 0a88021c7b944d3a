// SPDX-License-Identifier: MIT
#include "raftcore/trace/leadership.h"

#include "raftcore/consensus/quorumrule.h"

namespace raft::trace {

const NodeState* leaderInForce(const ClusterState& state)
{
    const NodeState* leader = state.leader();
    if (leader == nullptr || leader->configuration.voters.empty())
        return leader;
    const auto mayFollow = [&](const NodeId& id) -> std::optional<bool> {
        const NodeState* node = state.node(id);
        return node == nullptr || node->currentTerm <= leader->currentTerm;
    };
    if (quorumState(leader->configuration, mayFollow) == QuorumState::Won)
        return leader;
    const Needed needed = neededToCommit(state.rulesOf(leader->id)); // Fewer than a majority may be enough.
    return quorumState(leader->configuration, mayFollow, needed) == QuorumState::Won ? leader : nullptr;
}

} // namespace raft::trace
