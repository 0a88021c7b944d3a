// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/scenario.h"

// A move is a command that a student gives. Commands with the same effect are the same kind of move.
namespace raft::scenario {

constexpr std::uint64_t mostMoves = 1'000; // also without a budget

// The fault that it begins ("kill", "pause-node", "cut", "partition", …), "start", "heal", or else its word ("time-out",
// "append", …). Empty for notes and commands to the clock, which are always allowed and cost nothing.
std::string moveKind(const cluster::Command& command);
// The kind that a word in an exercise's `allow` stands for: "kill" for "kill-leader". Empty if there is none.
std::string moveKindNamed(std::string_view word);

// Whether a student who has made `movesMade` moves may give the command. The error says why not.
Result<Ok> checkMove(const Exercise& exercise, const cluster::Command& command, std::uint64_t movesMade);

// The entry that the student's text field begins with.
struct SuggestedEntry {
    std::string text;
    bool isInGoal = false; // Then the field keeps it, instead of counting up after each request.
};
// It sets the first value that the goal asks for, or else a value of x that the preparation has not written.
SuggestedEntry suggestedEntry(const Scenario& exercise);

// Whether a learner did what a step's `try` asks for: the same kind of move on the same nodes.
// A client's request matches whatever its text and node are.
bool isSameMove(const cluster::Command& given, const cluster::Command& wanted,
                const trace::ClusterState& state);

} // namespace raft::scenario
