// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/position.h"

namespace raft::position {

enum class Exclusion : std::uint8_t {
    None,                     // which proves nothing
    UnlessLeaderLosesEntries, // that it has sent, but not yet stored (dissertation §10.2.1)
    Proven,
};

// Tries to rule out every run that could lead to the position, which must have no objection.
Exclusion exclusionOf(const Position& position);

} // namespace raft::position
