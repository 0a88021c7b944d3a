// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

// What a membership change is waiting for.
namespace ui::why {

// "The membership change waits for S4 and S5, which are down." Empty unless a change needs nodes that cannot answer.
Text blockedChangeWords(const raft::trace::ClusterState& state);
// The same, but empty while new nodes catch up, because that keeps no one from committing or being elected.
Text blockedVotersWords(const raft::trace::ClusterState& state);
// The leader's change has taken longer than an election timeout.
bool isChangeOverdue(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader);
// The leader gave up its last change because a new node did not catch up.
bool hasChangeFailed(const raft::trace::NodeState& leader);
void answerMemberChange(const Evidence& evidence, const raft::trace::NodeState& leader, Answer& answer);

} // namespace ui::why
