// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/clustercore.h"

namespace raft::cluster {

// The commands that keep the other nodes from returning with entries that a forced recovery at `survivor` gives up.
std::vector<Command> commandsAfterForcing(const ClusterCore& cluster, const Raft& survivor);

} // namespace raft::cluster
