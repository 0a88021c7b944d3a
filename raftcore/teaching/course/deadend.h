// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/director.h"
#include "raftcore/text/text.h"

#include <functional>

namespace raft::course {

struct Assignment;
struct GoalStatus;
struct Submission;

// Why an attempt cannot succeed any more, whatever the student does. It is never a guess.
struct DeadEnd {
    enum class Cause : std::uint8_t {
        PartFailed, // A part that must hold the whole time has failed, or a count has passed its limit.
        TermGone,   // A part needs an entry of a term that no node has or can create.
        NodeDown,   // A part needs a node that no allowed command starts.
        NoMoves,    // The budget is spent, and the rest of the run does not reach the goal.
        TooLong
    };

    Cause cause = Cause::PartFailed;
    std::size_t part = 0;
    Term term{};
    NodeId node{};
    friend bool operator==(const DeadEnd&, const DeadEnd&) = default;
};

// The reason and the way on, for a student who has made that many moves. `goal` has the words of each part.
Text wordsOf(const DeadEnd& deadEnd, const std::vector<std::string>& goal, std::uint64_t moves);

// Finds the dead ends that a run proves by itself. GoalTracker asks it between instants.
class DeadEndFinder {
public:
    explicit DeadEndFinder(const Assignment& assignment);

    void watch(std::size_t part, scenario::Director& director); // when the part's events begin to count
    [[nodiscard]] std::optional<DeadEnd> find(const std::vector<bool>& parts,
                                              const scenario::Director& director) const;

private:
    [[nodiscard]] std::optional<DeadEnd> findMissing(const scenario::Condition& needed,
                                                     const trace::ClusterState& state) const;

    const Assignment& m_assignment;
    bool m_hasPlainMoves = false; // Neither the preparation nor the student can tamper with disks or packets.
    bool m_mayStart = false;
    std::map<std::size_t, scenario::Condition> m_failures; // Once one holds, its part never holds again.
};

// Whether the budget is spent in an attempt that is still open. Only then is the rest of its run determined.
bool awaitsOutcome(const scenario::Exercise& exercise, const GoalStatus& status);
// Repeats the attempt and lets it run to the exercise's limit, which can take a second. False if it is canceled.
bool failsByWaiting(const Assignment& assignment, const Submission& attempt,
                    const std::function<bool()>& isCanceled = {});

} // namespace raft::course
