// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/timeline.h"

namespace raft::index {

// A part of an outage in which the cluster waits for one thing.
struct Phase {
    Time from{}, until{};
    Wait wait{};
    bool isOpen = false;                  // It has not ended by the time that was asked about.
    NodeId timedOut{};                    // the node whose timeout ends it
    NodeId winner{};                      // of an election
    std::optional<Time> firstCandidacy{}; // of an election. Until then, it had only pre-votes.

    [[nodiscard]] Duration length() const { return until - from; }
};
using Phases = std::vector<Phase>;

// They fill the outage as far as it has passed by `now`, and tell nothing that happened later.
Phases phasesOf(const Timeline& timeline, const Outage& outage, Time now);

// The time in one kind of phase.
struct PhaseTotal {
    Duration length{};
    std::size_t count = 0;
    Phase longest;
};
// One for each kind that occurs, in the order of their first appearance.
std::vector<PhaseTotal> totalsOf(const Phases& phases);

} // namespace raft::index
