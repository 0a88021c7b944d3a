// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/trace/clusterstate.h"

// The Judge tells from the faults whether a leader can commit. This tells from what happened whether it does.
namespace raft::index {

struct CommitWait {
    Duration length{}; // Something has waited, and nothing has been committed, for this long.
    Index entry;       // the leader's entry that waits, or zero if the write has not reached its log
    NodeId node;       // where it waits
};

// What waits for the leader's next commit, if an outage has lasted longer than an election timeout can.
std::optional<CommitWait> overdueCommit(const trace::ClusterState& state, const trace::NodeState& leader,
                                        const Outages& outages);

} // namespace raft::index
