// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/scenario.h"

#include <functional>

// What an author should know about an exercise before handing it out.
namespace raft::course {

// Doing nothing reaches the goal, or the solution fails. Where the seed varies, it is tried for so many student IDs.
// `progress` gets 0 … 1, and ends the check early if it returns false.
std::vector<std::string> problemsOf(const scenario::Scenario& exercise, std::size_t students = 200,
                                    const std::function<bool(double)>& progress = {});

// The shortest sequences of up to three simple commands that reach the goal if all are given at the start.
std::vector<std::vector<cluster::Command>> shortcutsOf(const scenario::Scenario& exercise);

} // namespace raft::course
