// SPDX-License-Identifier: MIT
#include "app/cli/interrupt.h"

#include "raftcore/platform/process.h"

#include <atomic>

namespace cli {

namespace {

std::atomic<int> interrupted = 0; // Other threads ask too.

} // namespace

// It also applies when nobody reads any more (| head): recordings are still closed, and temporary disks removed.
void watchForInterrupt() { raft::platform::onInterrupt([] { interrupted = 1; }); }

bool isInterrupted() { return interrupted != 0; }

} // namespace cli
