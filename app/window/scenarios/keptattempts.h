// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/teaching/course/submission.h"

// The settings keep one attempt at each exercise, for the next time that it is opened.
namespace app::keptattempts {

std::optional<raft::course::Submission> find(const raft::scenario::Scenario& exercise,
                                             const std::string& student);
enum class Outcome : std::uint8_t {
    Kept,
    SolutionStays, // The kept attempt solves the exercise, and this one does not. Only remove() discards a solution.
    Failed         // The settings cannot be written.
};
Outcome keep(const raft::course::Assignment& assignment, const raft::course::Submission& attempt);
void remove(const raft::course::Assignment& assignment);
void removeAll();

} // namespace app::keptattempts
