// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/decision.h"
#include "raftcore/analysis/narration/reasons.h"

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
    raft::Index lastGuarded{};     // see ClusterState::lastGuardedBy()

    template <class Observation>
    [[nodiscard]] const Observation* seen() const
    {
        for (const raft::trace::EventBody& effect : effects) {
            if (const auto* observation = std::get_if<Observation>(&effect))
                return observation;
        }
        return nullptr;
    }

    template <class Reason>
    [[nodiscard]] const Reason* reason() const
    {
        for (const raft::trace::EventBody& effect : effects) {
            if (const Reason* found = std::get_if<Reason>(reasons::whyOf(effect)))
                return found;
        }
        return nullptr;
    }

    // How far the leader knows this voter's log to match, once it has counted the reply that the input delivers.
    [[nodiscard]] raft::Index confirmedOn(const raft::NodeId& voter,
                                          const raft::EntriesAccepted& reply) const;
    [[nodiscard]] raft::Index confirmedByMajority(const raft::EntriesAccepted& reply) const;
};

// Nothing if a crash point cut the step short, because a missing effect then proves nothing.
std::optional<std::vector<raft::trace::EventBody>> effectsOf(const raft::trace::Event& input,
                                                             const raft::trace::TraceStore& store);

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
