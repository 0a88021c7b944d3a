// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/phases.h"
#include "raftcore/analysis/narration/text.h"

namespace ui::why {

// A part of the bar of an outage.
struct PhaseWords {
    raft::index::Wait::Kind kind{};
    raft::Duration length{};
    raft::Time from{}, until{}; // If it sums up several phases, this is the longest.
    Text clause;                // It follows the length: "until S1 timed out".
    Text brief;                 // for little room: "timeout"
    bool isFailure = false;     // an election that nobody won

    [[nodiscard]] Text withLength() const; // "187 ms until S1 timed out"
    friend bool operator==(const PhaseWords&, const PhaseWords&) = default;
};

PhaseWords wordsOf(const raft::index::Timeline& timeline, const raft::index::Phase& phase);
// One for each kind of phase, the longest first.
std::vector<PhaseWords> wordsOfTotals(const raft::index::Timeline& timeline,
                                      const raft::index::Phases& phases);
Text listOf(std::span<const PhaseWords> parts); // each with its length

// "the restart of S3", "the end of the partition". Empty if no fault ended at that instant.
Text repairAt(const raft::index::Timeline& timeline, raft::Time time);

} // namespace ui::why
