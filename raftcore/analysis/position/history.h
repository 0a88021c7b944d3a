// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/position.h"

namespace raft::position {

struct History {
    std::optional<Plan> plan;   // from empty disks; none if the search found none, which proves nothing
    std::uint64_t lastTerm = 0; // the highest term in which the search tried an election
    std::uint64_t triedSteps = 0;
};

// Adds the logs to the tree, and returns all their prefixes, with the empty log.
std::set<EntryId> addLogs(const Position& position, LogTree& tree);

// Looks for a short run that leads to the position. It must be within the limits, and have no objection.
History findHistory(const Position& position);

// If the position has a leader, this gives every node a term, and the leader its own vote. The leader gets the first
// term in which it can be the newest leader, and the others get the highest term. All answers build on the result.
Position withLeadersTerm(const Position& position);

} // namespace raft::position
