// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/draft.h"

namespace ui::why {

// Whether a node's disk was wiped and it has not been readmitted, even if it is still down.
bool isRecovering(const Evidence& evidence, const raft::trace::NodeState& node);
// The disk fault that shortened a node's log, if the log has not grown since. Otherwise 0.
std::uint64_t lostWrites(const Evidence& evidence, const raft::trace::NodeState& node);
std::uint64_t lastForcedRecovery(const Evidence& evidence);
// Says so and returns true if fewer than half of the voters have their disks (docs/reference/recovery.md).
bool tellLostDisks(Draft& draft);

} // namespace ui::why
