// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/harm/game.h"

#include <functional>

// Two leaders, or a leader that lacks an entry, mean little to a newcomer. So an ending plays each harm on, until a
// client's read does not find a write that was committed.
namespace raft::harm {

struct TimedMove {
    Move move;
    Time at{};
    std::uint64_t event = 0;
};
// The moves of a run up to event n, with those of its ending. Each write names its key.
std::vector<TimedMove> timedMovesOf(const trace::TraceStore& run, std::uint64_t n);

// A Lab, on this thread or on another. Both calls return when their events are in its trace.
struct Stage {
    const trace::TraceStore& run;
    const cluster::LabOptions& options;
    std::function<void(const Move&)> give;
    std::function<void(Time)> runUntil; // It does nothing if the Lab is past that time.
};
Stage stageOf(cluster::Lab& lab);

// Both can be called at any point of a move, and again.
void finishMove(const Stage& stage);
void playEnding(const Stage& stage); // It does nothing without harm, or if the search finds no ending.

// Plays the fewest moves after which a leader answers a read, and that read. It may find none.
void playRead(Game& game, const std::string& key);

const trace::ClientRequestView* finalReadIn(const trace::ClusterState& state); // null until it is answered
// What the client has noticed; empty until the read of an ending is answered.
Text wordsOfLoss(const trace::ClusterState& state);

} // namespace raft::harm
