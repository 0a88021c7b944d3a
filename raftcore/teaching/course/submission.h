// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/teaching/course/exercise.h"
#include "raftcore/text/text.h"

namespace raft::course {

using Answers = std::vector<scenario::Picks>; // in the order of questionsOf(); empty = not answered

// A command of the student, with the place that its `command` event had in the run.
struct Move {
    Time at{};
    std::uint64_t event = 0, after = 0;
    cluster::Command command;
};

// What a student hands in. It claims no result: the grader replays the moves.
struct Submission {
    std::string student;
    scenario::Scenario
        exercise; // the students' copy, so that the file opens by itself; the grader only compares it
    std::vector<Move> moves;
    std::uint64_t events = 0; // the length of the run
    Answers answers;
    Corrections corrections{}; // as the student's nodes had them
};

// The exercise as the student got it. For a submission of an older release, the nodes act as they did then.
Result<Assignment> assignFor(const Submission& submission, scenario::Scenario exercise,
                             const std::string& normalizedStudent);

// The exercise's steps must end where they ended for the student, so they are played as they were then. Once that is
// done, continueToday() gives a student who starts over today's nodes.
scenario::Scenario asPlayedBy(const Submission& submission, scenario::Scenario exercise);
void continueToday(Assignment& asPlayed, const Corrections& asWritten);

// The moves in a run up to event n, or up to where the goal was reached.
Submission submissionOf(const Assignment& assignment, const trace::TraceStore& run, std::uint64_t n,
                        Answers answers = {});
// The exercise's own solution, with the right answers. The error says where it fails, or that there is none.
Result<Submission> solve(const Assignment& assignment);

std::string toJson(const Submission& submission);
Result<Submission> submissionFromJson(std::string_view text);
Result<Submission> loadSubmission(const std::string& path);
bool isSubmission(const std::string& path); // it says so, though it may be damaged

struct Replay {
    std::unique_ptr<cluster::Lab> lab; // at the end of the student's run, or at the exercise's limit
    GoalStatus status;
};
// Gives the moves again, whether they are allowed or not.
Replay replay(const Assignment& assignment, const Submission& submission);

enum class Verdict : std::uint8_t { Solved, Unsolved, Forbidden, Changed, Damaged, OverLimit };
std::string_view toString(Verdict verdict); // "solved", …, "over-limit"

struct Grade {
    std::string student;
    Verdict verdict = Verdict::Damaged;
    std::string reason; // empty if solved
    std::size_t partsMet = 0;
    std::uint64_t moves = 0;
    std::size_t rightAnswers = 0;
    std::vector<std::optional<bool>> answers{}; // whether each is right; none = not answered
    // Hints for the lecturer.
    bool isHandEdited = false; // The replay does not record the moves as the file has them.
    std::string fingerprint{}; // the moves, if their timing is one that honest students are unlikely to share
};

enum class Grading : std::uint8_t { AsHandedOut, AgainstNewGoal };

// What differs in a way that affects the run or the answers; empty if nothing does. Both must be exercises.
Text differenceBetween(const scenario::Scenario& handedIn, const scenario::Scenario& lecturers,
                       Grading how = Grading::AsHandedOut);

// A submission for an earlier version of a built-in exercise is graded by that version.
Grade grade(const scenario::Scenario& lecturersCopy, const Submission& submission,
            Grading how = Grading::AsHandedOut);
// The engine's part of it, for a host that has normalized the student's id.
Grade grade(const scenario::Scenario& lecturersCopy, const Submission& submission,
            const std::string& normalized, Grading how = Grading::AsHandedOut);

} // namespace raft::course
