// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/teaching/course/submission.h"
#include "raftcore/teaching/page/value.h"

// The page keeps attempts as submissions. Each holds its exercise, so no file name or address is needed to tell
// which exercise it belongs to.
namespace raft::page {

// Describes a scenario or a submission, which brings its exercise along.
Result<Value> identify(const std::string& file);

// For each exercise, the positions of the attempts that are at the `same` one, perhaps in other words, and of those at
// a `similar` one, whose moves can be replayed. `key` is the same only for equal students' copies.
Value relate(const std::vector<std::string>& exercises, const std::vector<std::string>& attempts);

bool solvesItsExercise(const std::string& attempt, const std::string& normalizedStudent);

// Ends the attempt before its first move that the exercise does not allow, which the grader would refuse.
course::Submission allowedPart(course::Submission attempt, const scenario::Exercise& exercise);

} // namespace raft::page
