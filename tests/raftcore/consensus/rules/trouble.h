// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/rulebook.h"

namespace raft::test {

// What a cluster had to put up with.
struct Trouble {
    std::uint64_t terms = 0;      // that were used up
    std::uint64_t leaders = 0;    // that were elected
    std::uint64_t orphaned = 0;   // ms without a leader, right after one was to hand over
    std::uint64_t stalled = 0;    // ms in which clients asked, and nothing had been committed for longer than an election takes
    std::uint64_t rejections = 0; // of entries, by followers
    std::uint64_t sent = 0;       // entries in AppendEntries
    std::uint64_t left = 0;       // entries that are still not committed when all is whole and quiet
    std::uint64_t unusable = 0;   // committed entries that nodes held and could not apply when they came up again
    std::uint64_t foreign = 0;    // ms under a leader that was removed, and could know it

    Trouble& operator+=(const Trouble& other);
};

// Some seconds in which at most one node at a time is down, cut off, deaf, mute or lacks a link, while members come and go,
// leadership is handed over, and clients ask whoever leads. What is done is drawn from the seed alone, whatever the rules.
Trouble troubleOf(std::uint64_t seed, const RuleBook& rules);

} // namespace raft::test
