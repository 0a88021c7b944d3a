// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/votetable.h"

#include <map>

// What the facts of one term, or of one round of pre-votes, add up to.
namespace ui::scene {

struct VoteAnswer {
    enum class Fate : std::uint8_t { Unreceived, Lost, Received }; // of a grant
    raft::NodeId candidate{};
    bool isGranted = false;
    raft::trace::Denial denial = raft::trace::Denial::Unknown;
    std::uint64_t event = 0;
    Fate fate = Fate::Unreceived;
};

struct VoterRecord {
    std::vector<VoteAnswer> answers{};                // the latest for each candidate, but a grant stands
    VoteCell::Kind silence = VoteCell::Kind::Unknown; // why it has no answer, as far as the facts say
    std::uint64_t violation = 0;                      // the latest event that reports its vote
    bool hasMissedRequest = false;
    bool hasForgotten = false; // a vote that no other node knew of
    std::uint64_t event = 0;   // that shows the silence
};

struct VoteTally {
    std::map<raft::NodeId, VoterRecord> voters;
    std::vector<raft::NodeId> winners;
    std::size_t needed = 0, voterCount = 0;     // as in VoteFact
    std::optional<raft::index::VoteFact> crash; // of a candidate that could still have won
    std::uint64_t firstEvent = 0;
    std::uint64_t decidingEvent = 0; // the latest victory or its violation, or else the latest fact

    // With a viewpoint, the facts are those that isSeenFrom() it.
    void add(const raft::index::VoteFact& fact, const raft::NodeId& viewpoint);

    [[nodiscard]] std::vector<raft::NodeId> candidates() const; // the one with the most votes first
    [[nodiscard]] std::vector<raft::NodeId> votersFor(const raft::NodeId& candidate) const;
    [[nodiscard]] std::size_t countFor(const raft::NodeId& candidate, VoteAnswer::Fate fate) const;
    [[nodiscard]] std::vector<raft::NodeId> deniers(raft::trace::Denial denial) const;
    [[nodiscard]] std::uint64_t subject() const; // as in VoteOutcome
    // `isOpen`: a candidate still waits for votes.
    [[nodiscard]] VoteOutcome::Kind outcome(bool isOpen) const;

private:
    VoteAnswer& note(const raft::NodeId& voter, const VoteAnswer& answer);
    [[nodiscard]] bool canStillWin(const raft::NodeId& candidate) const;
    [[nodiscard]] raft::index::Election::Result result() const;
};

bool isSeenFrom(const raft::NodeId& viewpoint, const raft::index::VoteFact& fact);

// Without its words. A node may give its pre-vote to any number of candidates.
VoteCell cellOf(const raft::NodeId& voter, const VoterRecord& record, bool isPre);

} // namespace ui::scene
