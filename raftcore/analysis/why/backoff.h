// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

// Without fast backtracking, a leader finds the end of a follower's log one entry at a time (§5.3).
namespace ui::why {

// Where a node's log begins to lack the leader's entries, or to differ from them.
raft::Index firstDifference(const raft::Log& own, const raft::Log& leader);
// How many entries the leader has yet to go back that way; 0 if it is doing something else.
std::uint64_t entriesToGoBack(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader,
                              const raft::trace::NodeState& follower);
// Begins the answer with that pattern and its cause, and returns true, if it applies.
bool tellBackOff(const Evidence& evidence, const raft::trace::NodeState& leader,
                 const raft::trace::NodeState& follower, Answer& answer);

} // namespace ui::why
