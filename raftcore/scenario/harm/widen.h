// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/harm/game.h"

namespace raft::harm {

// Turns a run that does harm into one that does so with more nodes or further changes. It is empty if that fails.
// A search among five nodes ends after three or four moves, but Figure 8 takes six.
//
// The same nodes make the same kinds of moves, and win and commit where they did. But any nodes may hear of a move,
// and share a stalled disk, a crash or a late message.
std::vector<Move> widened(const Game& run, std::size_t nodes, const RuleBook& rules);

} // namespace raft::harm
