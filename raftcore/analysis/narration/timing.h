// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/tuning.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/clusterstate.h"
#include "raftcore/trace/header.h"

namespace ui::timing {

// The longest that a message with its write can take in the world as it is: delay and jitter, with what faults add to them,
// the slowest node and the slowest disk.
raft::Duration slowestAnswer(const raft::trace::ClusterState& state, const raft::trace::Header& header);

// Why these timers do not suit the world (§5.6: broadcastTime ≪ electionTimeout); empty when they do.
Text warning(const raft::RaftTuning& tuning, raft::Duration slowest, bool hasPreVote = false);

// Why these timers and limits cannot be; empty when they can.
Text obstacle(const raft::RaftTuning& tuning);

} // namespace ui::timing
