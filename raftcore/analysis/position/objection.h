// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/citation.h"
#include "raftcore/analysis/position/position.h"

namespace raft::position {

struct Cell {
    std::size_t node = 0;
    std::uint64_t index = 0; // 0 stands for the node's term and vote
    friend bool operator==(const Cell&, const Cell&) = default;
};

// One sentence that proves that a position cannot occur.
struct Objection {
    Text sentence;
    Citation citation;
    std::vector<Cell> cells; // that the sentence is about

    [[nodiscard]] Text toText() const; // with the citation
};

// It takes no search, so the position may exceed the limits. Without an objection, it may still be impossible.
std::optional<Objection> objectionTo(const Position& position);

// The same for disks that also hold a commit index, one for each node. All logs must be known.
std::optional<Objection> objectionToDisks(const Position& position,
                                          const std::vector<std::uint64_t>& commitIndexes);

// Why the answer for a position without an objection depends on the implementation. Empty if it does not.
Text doubtAbout(const Position& position);

} // namespace raft::position
