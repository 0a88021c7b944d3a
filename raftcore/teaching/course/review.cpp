// SPDX-License-Identifier: MIT
#include "raftcore/teaching/course/review.h"

#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/files/errortext.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/teaching/course/submission.h"

namespace raft::course {

using files::ErrorText;

namespace {

// Empty if the solution works for this student.
std::string failureFor(const scenario::Scenario& exercise, const std::string& student)
{
    const Result<Assignment> assignment = assign(exercise, student, student);
    const Result<Submission> solution = assignment ? solve(*assignment) : assignment.error();
    return solution ? grade(exercise, *solution, student).reason : solution.error().message;
}

std::vector<cluster::Command> simpleMoves(const Assignment& assignment)
{
    std::vector<cluster::Command> moves{cluster::command::HealAll{}};
    for (const NodeId& node : cluster::numberedNodes(assignment.options.nodes)) {
        moves.emplace_back(cluster::command::AppendCommand{node, "you", {"set x 1"}, {}, {}});
        for (const char* name : {"time-out", "kill", "start", "isolate", "snapshot"}) {
            const cluster::Verb& verb = *cluster::findVerbOrVariant(name);
            verb.parameters.begin()->setNodes(moves.emplace_back(verb.blank()), {node});
        }
    }
    std::erase_if(moves, [&](const cluster::Command& move) {
        return !scenario::checkMove(assignment.exercise(), move, 0);
    });
    return moves;
}

} // namespace

std::vector<std::string> problemsOf(const scenario::Scenario& exercise, std::size_t students,
                                    const std::function<bool(double)>& progress)
{
    if (!exercise.exercise)
        return {};
    const Result<Assignment> assignment = assign(exercise);
    if (!assignment)
        return {assignment.error().message};
    std::vector<std::string> problems;
    if (runToGoal(*assignment, *startLab(*assignment)).isSolved)
        problems.push_back(ErrorText::tr("the goal is reached without any move"));
    if (exercise.exercise->solution.empty() && exercise.exercise->solutionSchedule.empty())
        return problems;
    if (const std::string reason = failureFor(exercise, {}); !reason.empty()) {
        problems.push_back(ErrorText::tr("the solution fails (%1)").arg(reason));
        return problems;
    }
    TextList examples;
    std::size_t failures = 0;
    for (std::size_t i = 1; exercise.exercise->seedByStudent && i <= students; ++i) {
        if (progress && !progress(static_cast<double>(i - 1) / static_cast<double>(students)))
            return problems;
        const std::string reason = failureFor(exercise, std::to_string(i));
        if (!reason.empty() && ++failures <= 3)
            examples.push_back(Text("%1 (%2)").arg(i, reason));
    }
    if (failures > 0)
        problems.push_back(ErrorText::tr("the solution fails for %1 of %2 student IDs, such as %3")
                               .arg(failures, students, Text::list(examples)));
    return problems;
}

std::vector<std::vector<cluster::Command>> shortcutsOf(const scenario::Scenario& exercise)
{
    constexpr std::uint64_t longest = 3;
    constexpr Duration patience{1'500'000};
    const Result<Assignment> assignment = assign(exercise);
    if (!assignment)
        return {};
    const std::uint64_t budget = assignment->exercise().moves;
    const std::vector<cluster::Command> moves = simpleMoves(*assignment);
    std::vector<std::vector<cluster::Command>> found;
    std::vector<std::vector<cluster::Command>> tried(1);
    for (std::uint64_t length = 1;
         found.empty() && length <= std::min(longest, budget == 0 ? longest : budget); ++length) {
        for (const std::vector<cluster::Command>& start : std::exchange(tried, {})) {
            for (const cluster::Command& move : moves) {
                const auto lab = startLab(*assignment);
                for (const cluster::Command& earlier : start)
                    (void)lab->give(earlier);
                if (!lab->give(move))
                    continue;
                tried.push_back(start);
                tried.back().push_back(move);
                if (runToGoal(*assignment, *lab, assignment->startTime + patience).isSolved)
                    found.push_back(tried.back());
            }
        }
    }
    return found;
}

} // namespace raft::course
