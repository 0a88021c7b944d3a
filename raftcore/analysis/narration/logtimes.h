// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/text/text.h"
#include "raftcore/trace/logclock.h"

// Times and durations, no finer than the clock of the log that they come from.
namespace ui::text {

raft::Text clock(raft::Time time, raft::trace::LogClock of);         // "12 s"
raft::Text duration(raft::Duration value, raft::trace::LogClock of); // "less than 1 s", "about 3 s"
raft::Text limitOf(raft::trace::LogClock clock);                     // a sentence; empty for a fine clock

} // namespace ui::text
