// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <vector>

namespace raft {

// A simulated run can begin in the middle of a term. This node has then won the term on its disk before the run.
struct InitialLeader {
    NodeId node{}; // empty: the run begins without a leader
    // For each node of the cluster, in its order. 0 or no value stands for the index after the leader's last entry.
    std::vector<Index> nextIndex{};
    friend bool operator==(const InitialLeader&, const InitialLeader&) = default;
};

} // namespace raft
