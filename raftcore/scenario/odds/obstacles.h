// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/odds/startingdisks.h"

namespace raft::odds {

// Has an entry for every node. The incident must have its steps already.
std::map<NodeId, Obstacle> findObstacles(const Incident& incident, const Moments& moments,
                                         trace::History& history, const index::RunIndex& run);

} // namespace raft::odds
