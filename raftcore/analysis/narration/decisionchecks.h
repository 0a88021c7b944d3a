// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/decision.h"

namespace ui::decision {

// One step of the consensus core, as the trace recorded it.
struct Step {
    const raft::trace::Event& input;
    const raft::Message* message; // null unless the input delivers one
    const std::vector<raft::trace::EventBody>& effects;
    const raft::trace::NodeState& node; // before the input
    raft::RuleBook rules;
    const raft::index::RunIndex& run;
    bool hasStrictPreVotes = true; // false in the runs of releases up to 0.6.0
};

// Empty if the step has no checks, or if its effects do not tell how it ended.
std::vector<Check> checksOf(const Step& step);

// The same for an event of a run. `before` is the state before it.
std::vector<Check> checksOfInput(const raft::trace::Event& input, const raft::Message* message,
                                 const raft::trace::ClusterState& before,
                                 const raft::trace::TraceStore& store, const raft::index::RunIndex& run);

struct DecisionTr {
    RAFT_TR_CONTEXT(ui::decision)
};

} // namespace ui::decision
