// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/draft.h"

// How an entry gets from a leader to the other nodes, and their acknowledgments back.
namespace ui::why {

// Where a node's log begins to lack the leader's entries, or to differ from them.
raft::Index firstDifference(const raft::Log& own, const raft::Log& leader);
// How many entries a leader without fast backtracking has yet to go back; 0 if it is doing something else.
std::uint64_t entriesToGoBack(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader,
                              const raft::trace::NodeState& follower);

// How many voters have acknowledged an entry, and what keeps the others.
void tellShortfall(Draft& draft, const raft::trace::NodeState& leader, raft::Index index);
void tellLag(Draft& draft, const raft::trace::NodeState& leader, const raft::trace::NodeState& follower,
             raft::Index index); // It lacks that entry.
void tellUnaware(Draft& draft, const raft::trace::NodeState& leader, const raft::trace::NodeState& follower,
                 raft::Index index); // The leader has committed it.

} // namespace ui::why
