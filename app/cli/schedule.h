// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/consensus/result.h"
#include "raftcore/trace/clusterstate.h"

#include <QString>

#include <functional>
#include <vector>

namespace cli {

// A command that is given when the cluster's clock reaches `at`. It is made then: what it asks may depend on what
// the cluster is like.
struct Timed {
    raft::Time at{};
    std::function<raft::cluster::Command(const raft::trace::ClusterState&)> make;
};

// Reads one value of an option, with the settings that options share: for=, every= and times= of any fault, and node= of
// --rule and --tune. `tunesSingleNodes` says that some node of this run gets timers of its own.
raft::Result<std::vector<Timed>> parseScheduled(const raft::cluster::Verb& verb, const QString& text, bool tunesSingleNodes);

} // namespace cli
