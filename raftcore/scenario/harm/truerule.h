// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/harm/game.h"

// The same moves without the deviations.
namespace raft::harm {

struct Parting {
    std::size_t move = 0; // the first that would have ended differently, from 1; 0 if none
    Text words;           // one sentence, in the terms of Figure 2
    NodeId node{};        // that would have acted differently in that move
};
Parting whatRaftWouldDo(const Game& game);

struct TrueRun {
    cluster::LabOptions options; // with the moves that are still possible, at their times
    Time end{};
    Text words{};
};
// If the run ends with a read, so does this one, at a node that can answer it.
TrueRun withTrueRule(const trace::TraceStore& run, const cluster::LabOptions& options);

} // namespace raft::harm
