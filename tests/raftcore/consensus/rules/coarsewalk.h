// SPDX-License-Identifier: MIT
#pragma once

#include "tests/raftcore/consensus/rules/play.h"

#include <string>

namespace raft::test {

// A random schedule in steps as large as a person thinks in: one node is elected by those it reaches, changes one voter,
// or replicates what it has to some. A dozen of them are a story that packet by packet would need thousands of coincidences.
// A function of its seed and the rules. Empty, or what false thing was committed.
std::string coarseWalk(std::uint64_t seed, const RuleBook& rules);

} // namespace raft::test
