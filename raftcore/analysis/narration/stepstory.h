// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/steps.h"
#include "raftcore/trace/clusterstate.h"

namespace ui {

// One step in words.
struct StepStory {
    Text sentence; // who got what, and what changed: "S3 receives a heartbeat from S1 and rejects it."
    Text
        reasons; // the checks that decided, with their values: "✗ log[4].term is 2, prevLogTerm is 3: reject"
    raft::Citation citation{};
    std::uint64_t headline = 0; // its most important event, if it has one
};

// `before` is the state before the step's first event. The index must cover the step. With a viewpoint, it tells
// only what that node observes and does.
StepStory tellStep(StepSpan step, const raft::trace::ClusterState& before,
                   const raft::trace::TraceStore& store, const raft::index::RunIndex& run,
                   const raft::NodeId& viewpoint = {});

} // namespace ui
