// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/odds/incident.h"

namespace raft::odds {

// The user's cluster at three moments. The first two have the same leader.
struct Moments {
    trace::ClusterState start;  // of the lead-in
    trace::ClusterState before; // the incident
    trace::ClusterState end;    // of the outage, or of the run
};

struct StartingDisks {
    std::map<NodeId, Restored> disks{};
    InitialLeader leader{};
};

// The disks from which a repetition starts. They have the nodes' terms and members, and logs that compare like theirs.
// One entry takes the place of the committed ones, unless a node has to catch up on those during the incident.
Result<StartingDisks> startingDisks(const Moments& moments, const index::Timeline& timeline);

} // namespace raft::odds
