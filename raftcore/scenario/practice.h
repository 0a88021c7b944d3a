// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/scenario.h"

namespace raft::scenario {

// The lesson with the same title and takeaway, and a position that the seed chooses. It asks the three questions about
// that position, and each wrong answer that a run can refute plays that run as a variant.
Scenario drawPractice(Scenario lesson, std::uint64_t seed);

} // namespace raft::scenario
