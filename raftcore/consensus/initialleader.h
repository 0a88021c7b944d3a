// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <map>
#include <vector>

namespace raft {

// A simulated run can begin in the middle of a term. This node has then won the term on its disk before the run.
struct InitialLeader {
    NodeId node{}; // empty: the run begins without a leader
    // For each node of the cluster, in its order. 0 or no value stands for the index after the leader's last entry.
    std::vector<Index> nextIndex{};

    [[nodiscard]] std::map<NodeId, Index> nextIndexByNode(const std::vector<NodeId>& nodes) const
    {
        std::map<NodeId, Index> byNode;
        for (std::size_t i = 0; i < nextIndex.size() && i < nodes.size(); ++i)
            byNode[nodes[i]] = nextIndex[i];
        return byNode;
    }
    friend bool operator==(const InitialLeader&, const InitialLeader&) = default;
};

} // namespace raft
