// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/trace/clusterstate.h"

// The Judge tells from the faults whether a leader can commit. This tells from what happened whether it does.
namespace raft::index {

// What a state does not remember of its past.
struct CommitHistory {
    Time lastCommit{}; // when the cluster's highest commit index last grew
    // When a leader appended an entry of its own term.
    std::function<Time(const trace::NodeState& leader, Index entry)> appendedAt;
};
CommitHistory commitHistoryOf(const RunIndex& run, const trace::ClusterState& state); // Both must outlive it.

struct CommitWait {
    Duration length{}; // Something has waited, and nothing has been committed, for this long.
    Index entry;       // the leader's entry that waits, or zero if the write has not reached its log
    NodeId node;       // where it waits
};

// The wait for the leader's next commit, if it has lasted longer than an election timeout can. Raft assumes that a
// round of messages takes much less than that (§5.6).
std::optional<CommitWait> overdueCommit(const trace::ClusterState& state, const trace::NodeState& leader,
                                        const CommitHistory& history);

} // namespace raft::index
