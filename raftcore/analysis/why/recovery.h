// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

namespace ui::why {

// Whether a recovering voter can complete a majority for exactly half of the voters, as its recent denials say.
bool mayAbstain(const raft::trace::ClusterState& state);
// Whether a node's disk was wiped and it has not been readmitted, even if it is still down.
bool isRecovering(const Evidence& evidence, const raft::trace::NodeState& node);
// The disk fault that shortened a node's log, if the log has not grown since.
std::optional<raft::trace::Event> lostWrites(const Evidence& evidence, const raft::trace::NodeState& node);
// Adds to the answer and returns true if so many disks are lost that only Force recovery helps.
bool tellLostDisks(const Evidence& evidence, Answer& answer);

} // namespace ui::why
