// SPDX-License-Identifier: MIT
#include "raftcore/course/authoring.h"
#include "raftcore/course/submission.h"
#include "raftcore/files/errortext.h"
#include "raftcore/scenario/moves.h"

#include <algorithm>

namespace raft::course {

using files::ErrorText;

namespace {

// Runs up to `at`, and within that instant for as long as `isEarly` says. False: a limit came first.
bool runToPlace(const Assignment& assignment, cluster::Lab& lab, Time at,
                const std::function<bool()>& isEarly)
{
    const Time limit = assignment.startTime + assignment.exercise().within;
    for (auto next = lab.nextTime(); next && (*next < at || (*next == at && isEarly()));
         next = lab.nextTime()) {
        if (lab.now() > limit || lab.trace()->size() > assignment.startEvent + mostAttemptEvents)
            return false;
        lab.step();
    }
    if (at > limit)
        return false;
    lab.moveTo(std::max(at, lab.now()));
    return true;
}

std::string unmetParts(const Assignment& assignment, const GoalStatus& status)
{
    std::string parts;
    for (std::size_t i = 0; i < status.parts.size(); ++i) {
        const scenario::GoalPart& part = assignment.exercise().goal[i];
        if (!status.parts[i])
            parts.append(parts.empty() ? "" : "; ")
                .append(part.say.empty() ? part.that.json : assignment.filled(part.say));
    }
    return ErrorText::tr("not met: %1").arg(parts);
}

// The Lab after the steps of the solution.
Result<std::unique_ptr<cluster::Lab>> playSolutionSteps(const Assignment& assignment)
{
    const std::vector<scenario::Step>& steps = assignment.exercise().solution;
    if (steps.empty())
        return startLab(assignment);
    scenario::Scenario script = studentsCopy(assignment.scenario);
    reseed(script.cluster, assignment.options.seed);
    scenario::Step& takeOver = script.steps.emplace_back();
    takeOver.within = assignment.startTime + Duration(1);
    scenario::Condition& start = takeOver.until.emplace();
    start.kind = scenario::Condition::Kind::Time;
    start.time = takeOver.within;
    script.steps.insert(script.steps.end(), steps.begin(), steps.end());
    Result<scenario::Run> run = scenario::run(script);
    if (!run)
        return run.error();
    if (!run->report.passed()) {
        const scenario::Failure& failure = run->report.failures.front();
        return Error{ErrorText::tr("line %1: %2").arg(failure.line, failure.message)};
    }
    return std::move(run->lab);
}

} // namespace

Result<Submission> solve(const Assignment& assignment)
{
    const scenario::Exercise& exercise = assignment.exercise();
    if (exercise.solution.empty() && exercise.solutionSchedule.empty())
        return Error{ErrorText::tr("this copy of the exercise has no solution")};
    const auto played = playSolutionSteps(assignment);
    if (!played)
        return played.error();
    cluster::Lab& lab = **played;
    for (const cluster::Planned& planned : exercise.solutionSchedule) {
        if (runToPlace(assignment, lab, planned.at, [&] { return lab.steps() < planned.step.value_or(0); }))
            (void)lab.give(planned.command); // the goal decides
    }
    const GoalStatus status = runToGoal(assignment, lab);
    if (!status.isSolved)
        return Error{unmetParts(assignment, status)};
    Answers answers;
    for (const scenario::Question* question : questionsOf(assignment.scenario))
        answers.emplace_back(question->right);
    return submissionOf(assignment, *lab.trace(), status.event, std::move(answers));
}

Replay replay(const Assignment& assignment, const Submission& submission)
{
    Replay replayed{startLab(assignment), {}};
    cluster::Lab& lab = *replayed.lab;
    const trace::TraceStore& run = *lab.trace();
    const std::uint64_t lastAllowed = assignment.startEvent + mostAttemptEvents;
    bool isWithinLimits = true;
    for (const Move& move : submission.moves) {
        isWithinLimits = run.size() <= lastAllowed && runToPlace(assignment, lab, move.at, [&] {
                             return run.size() + 1 < move.event || lab.core().taken() < move.after;
                         });
        if (!isWithinLimits)
            break;
        (void)lab.give(move.command); // a rejected command has no effect, as in the window
    }
    const Time limit = assignment.startTime + assignment.exercise().within;
    while (run.size() < std::min(submission.events, lastAllowed + 1) && run.lastTime() <= limit
           && lab.nextTime()) {
        if (lab.now() > limit) {
            isWithinLimits = false;
            break;
        }
        lab.step();
    }
    replayed.status = GoalTracker(assignment).statusAt(run, run.size());
    if (!isWithinLimits && !replayed.status.isSolved)
        replayed.status.isOverLimit = true;
    return replayed;
}

std::string_view toString(Verdict verdict)
{
    constexpr std::array<std::string_view, 6> names{"solved",  "unsolved", "forbidden",
                                                    "changed", "damaged",  "over-limit"};
    return names.at(static_cast<std::size_t>(verdict));
}

Grade grade(const scenario::Scenario& lecturersCopy, const Submission& submission,
            const std::string& normalized)
{
    Grade result;
    result.student = submission.student;
    const auto conclude = [&result](Verdict verdict, std::string reason) {
        result.verdict = verdict;
        result.reason = std::move(reason);
        return result;
    };
    if (submission.exercise.title != lecturersCopy.title)
        return conclude(Verdict::Changed,
                        ErrorText::tr("it is for another exercise, “%1”").arg(submission.exercise.title));
    if (scenario::toJson(studentsCopy(submission.exercise)) != scenario::toJson(studentsCopy(lecturersCopy)))
        return conclude(Verdict::Changed,
                        ErrorText::tr("the student's exercise differs from the lecturer's copy"));
    const Result<Assignment> assignment = assign(lecturersCopy, submission.student, normalized);
    if (!assignment)
        return conclude(Verdict::Damaged, assignment.error().message);
    const scenario::Exercise& exercise = assignment->exercise();

    const auto questions = questionsOf(lecturersCopy);
    for (std::size_t i = 0; i < std::min(questions.size(), submission.answers.size()); ++i) {
        if (questions[i]->hasKey && submission.answers[i] == questions[i]->right)
            ++result.rightAnswers;
    }
    result.moves = static_cast<std::uint64_t>(
        std::count_if(submission.moves.begin(), submission.moves.end(),
                      [](const Move& move) { return !scenario::moveKind(move.command).empty(); }));
    for (const Move& move : submission.moves) {
        if (const Result<Ok> allowed = scenario::checkMove(exercise, move.command, 0); !allowed)
            return conclude(Verdict::Forbidden, allowed.error().message);
    }
    const std::uint64_t budget = exercise.moves != 0 ? exercise.moves : scenario::mostMoves;
    const auto overBudget = [&] {
        return conclude(Verdict::OverLimit,
                        ErrorText::tr("it takes %1 moves, but the budget is %2").arg(result.moves, budget));
    };
    if (result.moves > budget)
        return overBudget();
    Time previous = assignment->startTime;
    for (const Move& move : submission.moves) {
        if (move.at < std::exchange(previous, move.at))
            return conclude(Verdict::Damaged,
                            ErrorText::tr("the move at %1 comes before the start or before the previous move")
                                .arg(trace::toText(move.at)));
    }
    const std::string tooLong = ErrorText::tr("the run exceeds the limit of %1 or %2 events")
                                    .arg(trace::toText(exercise.within), mostAttemptEvents);
    if (previous > assignment->startTime + exercise.within
        || submission.events > assignment->startEvent + mostAttemptEvents)
        return conclude(Verdict::OverLimit, tooLong);

    const GoalStatus status = replay(*assignment, submission).status;
    result.moves = status.moves; // a command to a group is one move for each node
    if (result.moves > budget)
        return overBudget();
    result.partsMet = static_cast<std::size_t>(std::count(status.parts.begin(), status.parts.end(), true));
    if (status.isOverLimit)
        return conclude(Verdict::OverLimit, tooLong);
    return status.isSolved ? conclude(Verdict::Solved, {})
                           : conclude(Verdict::Unsolved, unmetParts(*assignment, status));
}

} // namespace raft::course
