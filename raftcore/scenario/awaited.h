// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/condition.h"

namespace raft::scenario {

// The parts of a condition that do not hold, as a clause for somebody who has not read the scenario's file:
// "S2 sends RequestVote to S1".
std::string awaitedBy(const Condition& condition, const Circumstances& now);

} // namespace raft::scenario
