// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/draft.h"

// Turns the rulings of the judge into claims. No other code predicts who hears, wins or commits.
namespace ui::why {

// Nodes with the same obstacle share a line. `stopped` tells that the leader's requests do not arrive.
void tellObstacles(Draft& draft, const raft::NodeId& leader,
                   const std::vector<raft::index::NodeObstacle>& nodes,
                   const Prediction<raft::NodeId, Nodes, Faults>& stopped = says::entriesStopped);
void tellFault(Draft& draft, const raft::trace::Fault& active);
void tellWhetherItCommits(Draft& draft, const raft::trace::NodeState& leader);
void tellWhoHears(Draft& draft, const raft::trace::NodeState& leader);
void tellLink(Draft& draft, const LinkRef& link);

Nodes possibleWinners(const Draft& draft);
bool tellIfNoneCanWin(Draft& draft);
void tellWinners(Draft& draft);
void tellLosers(Draft& draft, const Nodes& nodes); // those of them that cannot win
// What comes of a leader that cannot commit: who can replace it, and when it steps down.
void tellSuccession(Draft& draft, const raft::trace::NodeState& leader);
void answerWinners(Draft& draft);

} // namespace ui::why
