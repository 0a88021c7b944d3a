// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/scenario.h"

namespace raft::course {

// Facts that make good parts of a goal: what has happened after event `start`, and then what holds in the state.
// Facts about some node come before those about a certain one. Each has a translated `say`.
std::vector<scenario::GoalPart> goalCandidates(const trace::ClusterState& state, const trace::TraceStore& run,
                                               std::uint64_t start);

// Without answer keys, explanations, expectations, moral and solution.
scenario::Scenario studentsCopy(scenario::Scenario exercise);
// Also writes the translations of the remaining texts, in folders beside `path`.
Result<Ok> saveStudentsCopy(const std::string& path, const scenario::Scenario& exercise);

} // namespace raft::course
