// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/draft.h"

// What a membership change is waiting for.
namespace ui::why {

// The leader's change needs new nodes that it does not reach.
bool isChangeBlocked(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader);
// It has taken longer than an election timeout.
bool isChangeOverdue(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader);
// The leader gave up its last change because a new node did not catch up.
bool hasChangeFailed(const raft::trace::NodeState& leader);
void answerMemberChange(Draft& draft, const raft::trace::NodeState& leader);

} // namespace ui::why
