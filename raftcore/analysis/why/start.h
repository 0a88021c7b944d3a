// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/objection.h"
#include "raftcore/trace/store.h"

namespace ui::why {

// A scenario can put anything on the disks with which a run in the Lab begins.
std::optional<raft::position::Objection> objectionToStart(const raft::trace::TraceStore& run);

} // namespace ui::why
