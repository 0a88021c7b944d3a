// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/scenario.h"

namespace raft::course {

// Facts of a state that make good parts of a goal, the most telling first. Each has a translated `say`.
std::vector<scenario::GoalPart> goalCandidates(const trace::ClusterState& state);

// What an author should know before handing it out: the solution fails, or doing nothing reaches the goal.
std::vector<std::string> problemsOf(const scenario::Scenario& exercise);

// Without answer keys, explanations, expectations, moral and solution.
scenario::Scenario studentsCopy(scenario::Scenario exercise);
// Also writes the translations of the remaining texts, in folders beside `path`.
Result<Ok> saveStudentsCopy(const std::string& path, const scenario::Scenario& exercise);

} // namespace raft::course
