// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/scenario.h"

namespace raft::scenario {

// The lesson with the same title and takeaway, and a position that the seed chooses. It asks three questions about
// that position, and each wrong answer that a run can refute plays that run as a variant. Then a node is elected, and
// the lesson asks about four of the steps that follow.
Scenario drawPractice(Scenario lesson, std::uint64_t seed);

} // namespace raft::scenario
