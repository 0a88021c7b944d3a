// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/focus.h"
#include "raftcore/analysis/narration/text.h"

// How the picture shows an election: an arrow for each vote, and a seat for each vote that a candidate needs.
namespace ui::scene {

// With more nodes, seats become a bar, and only the candidate in focus has arrows.
inline constexpr std::size_t maxNodesWithSeats = 9;

struct VoteArrow {
    enum class Kind : std::uint8_t {
        Cast, // The candidate has not received it yet, as far as is known.
        Received,
        Lost,
        Wasted, // Its candidate is down or has given up, but the voter cannot vote again in this term.
        Denied
    };
    raft::NodeId voter{}, candidate{};
    raft::Term term{}; // of the candidate
    Kind kind = Kind::Cast;
    bool isPre = false;
    raft::trace::Denial denial = raft::trace::Denial::Unknown;
    friend bool operator==(const VoteArrow&, const VoteArrow&) = default;
};

struct SeatRow {
    Text title{}; // "old" or "new" in a joint configuration
    std::size_t needed = 0;
    std::vector<raft::NodeId> taken{}; // in the order in which the votes arrived; at most `needed`
    Text count{};                      // "7 of 13", for a bar
    friend bool operator==(const SeatRow&, const SeatRow&) = default;
};

struct Seats {
    raft::NodeId candidate{};
    raft::Term term{};
    bool isPre = false;
    bool isBar = false;
    std::vector<SeatRow> rows{};
    friend bool operator==(const Seats&, const Seats&) = default;
};

// Otherwise an empty seat could hide a vote that was not recorded.
bool knowsSeats(const raft::trace::Header& header);
std::vector<Seats> seatsOf(const raft::trace::ClusterState& state);
// While the user is asked to predict, only the answers that have arrived are shown.
std::vector<VoteArrow> arrowsOf(const raft::trace::ClusterState& state, const Focus& focus, bool isAsking);

// For a tool tip or a screen reader.
Text about(const VoteArrow& arrow);
Text about(const Seats& seats);

// Whether the votes say more than the logs. An election stays the focus for a moment after its end, and at least for
// `stay`, so that its outcome can be read.
bool isElectionInFocus(const raft::trace::ClusterState& state, raft::Time playhead, raft::Duration stay);

} // namespace ui::scene
