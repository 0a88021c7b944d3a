// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/objection.h"
#include "raftcore/analysis/why/evidence.h"

namespace ui::why {

// A scenario can put anything on the disks with which a run in the Lab begins.
std::optional<raft::position::Objection> objectionToStart(const raft::trace::TraceStore& run);
// Names such a start as the cause of a violation. False if there is no objection to it.
bool tellImpossibleStart(const Evidence& evidence, Answer& answer);

} // namespace ui::why
