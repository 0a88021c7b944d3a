// SPDX-License-Identifier: MIT
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/files/errortext.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/teaching/course/authoring.h"
#include "raftcore/teaching/course/submission.h"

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

// Pausing a running cluster stops it at an arbitrary microsecond. The start, steps and round waits are the same for all.
void noteHints(const Assignment& assignment, const Submission& submission, const trace::TraceStore& run,
               Grade& result)
{
    std::string moves;
    bool hasOwnTiming = false;
    for (const Move& move : submission.moves) {
        trace::Event before;
        trace::Event event;
        const bool isRead = move.event > 1 && run.read(move.event - 1, before) && run.read(move.event, event);
        const auto* given = isRead ? std::get_if<trace::CommandGiven>(&event.body) : nullptr;
        const auto recorded = given != nullptr ? cluster::commandFromTrace(given->command) : Error{};
        const std::string command = cluster::toJson(move.command);
        if (given == nullptr || !recorded || event.t != move.at || given->after != move.after
            || cluster::toJson(*recorded) != command)
            result.isHandEdited = true;
        const auto firstAtMove = run.firstAtOrAfter(move.at);
        run.read(firstAtMove - 1, before);
        const bool isAtEvent = firstAtMove < move.event;
        const auto isRound = [](Duration time) { return time.count() % 1'000 == 0; };
        hasOwnTiming = hasOwnTiming
            || (move.at > assignment.startTime + Duration(1) && !isAtEvent && !isRound(move.at)
                && !isRound(move.at - before.t));
        moves.append(std::to_string(move.at.count())).append(command);
    }
    if (hasOwnTiming)
        result.fingerprint = moves;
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
    script.steps.append_range(steps);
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

scenario::Scenario asPlayedBy(const Submission& submission, scenario::Scenario exercise)
{
    exercise.cluster.corrections = submission.corrections;
    return exercise;
}

void continueToday(Assignment& asPlayed, const Corrections& asWritten)
{
    const Corrections played = asPlayed.scenario.cluster.corrections;
    asPlayed.options.corrections = played.continuedAfter(asPlayed.startEvent, asWritten);
    asPlayed.scenario.cluster.corrections = asWritten;
}

Result<Assignment> assignFor(const Submission& submission, scenario::Scenario exercise,
                             const std::string& normalizedStudent)
{
    const Corrections asWritten = exercise.cluster.corrections;
    Result<Assignment> assignment =
        assign(asPlayedBy(submission, std::move(exercise)), submission.student, normalizedStudent);
    if (assignment)
        continueToday(*assignment, asWritten);
    return assignment;
}

Replay replay(const Assignment& assignment, const Submission& submission)
{
    // The Lab acts as the student's did for as long as that ran, and continues under today's rules.
    const std::uint64_t last =
        std::clamp(submission.events, assignment.startEvent, assignment.startEvent + mostAttemptEvents);
    Assignment asPlayed = assignment;
    asPlayed.options.corrections =
        submission.corrections.continuedAfter(last, assignment.scenario.cluster.corrections);
    Replay replayed{startLab(asPlayed), {}};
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
            const std::string& normalized, Grading how)
{
    Grade result;
    result.student = submission.student;
    const auto conclude = [&result](Verdict verdict, std::string reason) {
        result.verdict = verdict;
        result.reason = std::move(reason);
        return result;
    };
    if (const Text difference = differenceBetween(submission.exercise, lecturersCopy, how);
        !difference.isEmpty())
        return conclude(
            Verdict::Changed,
            submission.exercise.title == lecturersCopy.title
                ? difference
                : ErrorText::tr("it is for another exercise, “%1”").arg(submission.exercise.title));
    const Result<Assignment> assignment = assignFor(submission, lecturersCopy, normalized);
    if (!assignment)
        return conclude(Verdict::Damaged, assignment.error().message);
    const scenario::Exercise& exercise = assignment->exercise();

    const auto questions = questionsOf(lecturersCopy);
    result.answers.resize(questions.size());
    for (std::size_t i = 0; i < std::min(questions.size(), submission.answers.size()); ++i) {
        if (!submission.answers[i].empty())
            result.answers[i] = submission.answers[i] == questions[i]->right;
    }
    result.rightAnswers = static_cast<std::size_t>(std::ranges::count(result.answers, true));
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

    auto [lab, status] = replay(*assignment, submission);
    noteHints(*assignment, submission, *lab->trace(), result);
    // The student stopped where the former goal was reached, and the new one may need the rest of the run.
    if (!status.isSolved && !differenceBetween(submission.exercise, lecturersCopy).isEmpty()) {
        if (const GoalStatus later = runToGoal(*assignment, *lab); later.isSolved)
            status = later;
    }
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
