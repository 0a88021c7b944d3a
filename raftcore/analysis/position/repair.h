// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/position.h"
#include "raftcore/consensus/initialleader.h"

// How the leader of a position brings the other logs in line with its own (§5.3). The real consensus core plays it.
namespace raft::position {

// One AppendEntries and its reply.
struct Exchange {
    EntryId previous; // prevLogTerm and prevLogIndex
    std::uint64_t entries = 0;
    bool success = false;
    std::optional<EntryId> hint{}; // with fast backtracking; its term is 0 if the follower's log is too short
    std::uint64_t higherTerm = 0;  // The follower is in this term, so the leader steps down.
    std::uint64_t deletedFrom = 0; // 0: nothing
    std::uint64_t nextIndex = 0;   // after the reply
    std::uint64_t commitIndex = 0; // the leader's, if this reply moves it
};

struct Repair {
    std::size_t follower = 0;
    std::vector<Exchange> exchanges{}; // none if it is down
    std::uint64_t matchIndex = 0;
    Terms log{}; // in the end
};

struct Repairs {
    std::vector<Repair> followers; // whose logs are known; empty if no repair can be played
    Text summary;
    TextList remarks{};
    std::vector<TextList> table{}; // The first row has the headings.
};

// The position must come from withLeadersTerm(), and have a leader.
Repairs repairsOf(const Position& position, bool backtracksFast);
InitialLeader initialLeaderOf(const Position& position);
Text questionOfRepair();

} // namespace raft::position
