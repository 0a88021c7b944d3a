// SPDX-License-Identifier: MIT
#include "raftcore/platform/timers.h"

namespace raft::platform {

// Timers are always fine here.
FineTimers::FineTimers() = default;
FineTimers::~FineTimers() = default;

} // namespace raft::platform
