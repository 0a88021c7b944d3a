// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/clusterstate.h"

namespace raft::trace {

// The node's active fault of this kind, or null.
template <class Kind>
const ActiveFault* faultOf(const ClusterState& state, const NodeId& node)
{
    for (const ActiveFault& active : state.faults) {
        if (const auto* fault = std::get_if<Kind>(&active.fault); fault != nullptr && fault->node == node)
            return &active;
    }
    return nullptr;
}

} // namespace raft::trace
