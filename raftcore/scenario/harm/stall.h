// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/harm/search.h"

namespace raft::harm {

// After `before`, the nodes of a majority run, reach each other, and still commit nothing.
struct Stall {
    Path before;
    Path attempts; // Each of those nodes has its turn once.
};

// Tries the smallest majorities in the worlds that the fewest moves reach.
std::optional<Stall> findStall(Model& model);

} // namespace raft::harm
