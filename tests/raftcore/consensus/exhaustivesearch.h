// SPDX-License-Identifier: MIT
#pragma once

#include <cstdint>
#include <string>

namespace raft::test {

// The search starts with a cluster that S1 leads, and tries every order of these events at every node that can
// have them. An event happens when only late packets are on their way. The rules are those of Figure 2, and
// writes are durable at once.
struct SearchBounds {
    std::uint8_t voters = 3; // 2 to 4; one more node waits to be added
    std::uint8_t wipes = 1;
    std::uint8_t changes = 1; // add, remove or replace any one voter, by joint consensus or directly
    std::uint8_t elections = 1;
    std::uint8_t heartbeats = 3; // a readmission takes three
    std::uint8_t writes = 0;
    // Any packet may be one of these, up to 3. They arrive in any order, between any two other steps, or
    // never. They also cross wipes. All other packets arrive in the order in which they were sent.
    std::uint8_t latePackets = 1;
    bool usesOlderRule = false; // a wiped node votes at once if the others seem too few to readmit it
};

struct SearchOutcome {
    std::string violation; // the first one, with the steps that lead to it; empty if there is none
    std::uint64_t states = 0;
    // Steps that show what the search has covered.
    std::uint64_t readmissions = 0, changesCommitted = 0, packetsAcrossWipes = 0;
};

// Checks election safety, leader completeness, state machine safety and the core's assertions after each step.
SearchOutcome searchExhaustively(const SearchBounds& bounds);

} // namespace raft::test
