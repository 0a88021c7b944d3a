// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/answer.h"
#include "raftcore/analysis/why/evidence.h"

// What Why says while no election timer runs (command::ElectionsByHand).
namespace ui::why {

// Elections are by hand, no leader can commit, and no election that has begun can still be won.
bool awaitsElectionByHand(const raft::trace::ClusterState& state);

Reason byHandReason(const Evidence& evidence);

// Names the nodes whose election would get the cluster going, if it waits for one. A second call adds nothing.
void tellElectionsByHand(const Evidence& evidence, Answer& answer);

} // namespace ui::why
