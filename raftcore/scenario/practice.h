// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/scenario.h"

namespace raft::scenario {

// The lesson with the same title and takeaway, and a position that the seed chooses. It asks three questions about
// that position, and each wrong answer that a run can refute plays that run as a variant. Then a node is elected, and
// the lesson asks about four of the steps that follow.
Scenario drawPractice(Scenario lesson, std::uint64_t seed);

// The same logs with the questions and variants of releases up to 0.6.0, for the runs and links that those saved.
Scenario drawFormerPractice(Scenario lesson, std::uint64_t seed);
bool isVariantOfFormerPractice(std::string_view variant);

} // namespace raft::scenario
