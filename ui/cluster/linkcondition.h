// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/clusterstate.h"

namespace ui::picture {

// What the active faults do to one direction of a link.
struct LinkCondition {
    bool cut = false;        // Every packet is lost, to whatever kind of fault.
    bool held = false;       // Every packet waits.
    bool isTargeted = false; // A fault singles this link out, unlike a partition or a fault of all links.
    std::vector<const raft::trace::Fault*> causes; // They point into the state.
};

LinkCondition conditionOf(const raft::trace::ClusterState& state, const raft::NodeId& from,
                          const raft::NodeId& to, raft::Time now);

} // namespace ui::picture
