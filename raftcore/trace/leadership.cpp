// SPDX-License-Identifier: MIT
#include "raftcore/trace/leadership.h"

#include <algorithm>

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
    const Needed half = [](std::size_t voters) { return std::max<std::size_t>(voters / 2, 1); };
    const bool isHalfEnough = !state.rulesOf(leader->id).isOn(Rule::StrictMajority);
    return isHalfEnough && quorumState(leader->configuration, mayFollow, half) == QuorumState::Won ? leader : nullptr;
}

} // namespace raft::trace
