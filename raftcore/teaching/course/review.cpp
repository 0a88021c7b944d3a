// SPDX-License-Identifier: MIT
#include "raftcore/teaching/course/review.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/files/errortext.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/teaching/course/submission.h"
#include "raftcore/trace/history.h"

#include <cassert>

namespace raft::course {

using files::ErrorText;

namespace {

// Empty if the solution works for this student.
std::string failureFor(const Assignment& assignment)
{
    const Result<Submission> solution = solve(assignment);
    return solution ? grade(assignment.scenario, *solution, assignment.student).reason
                    : solution.error().message;
}

// Counts the student IDs by what they find at the start. Which node has which role is meant to vary.
class StartCensus {
public:
    void add(const Assignment& assignment)
    {
        trace::History history(startLab(assignment)->trace());
        const trace::ClusterState& state = history.stateAfter(assignment.startEvent);
        std::array<std::uint64_t, FactCount> facts{};
        for (const trace::NodeState& node : state.nodes) {
            facts[Leaders] += node.up && node.role == Role::Leader ? 1U : 0U;
            facts[Election] |= node.up && node.role == Role::Candidate && state.leader() == nullptr ? 1U : 0U;
            facts[NodesDown] += node.up ? 0U : 1U;
            facts[CanCommit] |= index::canCommit(state, node) ? 1U : 0U;
        }
        facts[Committed] = state.highestCommit.value();
        facts[LastIndex] = state.leader() != nullptr ? state.leader()->log.lastIndex().value() : 0;
        for (std::size_t fact = 0; fact < FactCount; ++fact)
            ++m_students.at(fact)[facts.at(fact)];
    }

    // Of the first fact that differs, because the later ones mostly follow from it. Empty if all start alike.
    Text difference() const
    {
        for (std::size_t fact = 0; fact < FactCount; ++fact) {
            TextList groups;
            for (const auto& [value, students] : m_students.at(fact))
                groups.push_back(wordsFor(static_cast<Fact>(fact), value).arg(students, value));
            if (groups.size() > 1)
                return Text::list(groups);
        }
        return {};
    }

private:
    enum Fact : std::uint8_t { Leaders, Election, NodesDown, CanCommit, Committed, LastIndex, FactCount };

    static Text wordsFor(Fact fact, std::uint64_t value)
    {
        switch (fact) {
        case Leaders:
            if (value > 1)
                return ErrorText::tr("%1 with %2 leaders");
            return value == 0 ? ErrorText::tr("%1 without a leader") : ErrorText::tr("%1 with a leader");
        case Election:
            return value == 0 ? ErrorText::tr("%1 before an election")
                              : ErrorText::tr("%1 during an election");
        case NodesDown:
            return ErrorText::tr("%1 with %2 of the nodes down");
        case CanCommit:
            return value == 0 ? ErrorText::tr("%1 with a leader that cannot commit")
                              : ErrorText::tr("%1 with a leader that can commit");
        case Committed:
            return ErrorText::tr("%1 with commit index %2");
        case LastIndex:
        case FactCount:
            break;
        }
        return ErrorText::tr("%1 with a leader whose log ends at index %2");
    }

    std::array<std::map<std::uint64_t, std::size_t>, FactCount> m_students; // by the value of each fact
};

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

Review reviewOf(const scenario::Scenario& exercise, std::size_t students,
                const std::function<bool(double)>& progress)
{
    if (!exercise.exercise)
        return {};
    const Result<Assignment> own = assign(exercise);
    if (!own)
        return {{own.error().message}};
    Review review;
    if (runToGoal(*own, *startLab(*own)).isSolved)
        review.problems.push_back(ErrorText::tr("the goal is reached without any move"));
    bool hasSolution = !exercise.exercise->solution.empty() || !exercise.exercise->solutionSchedule.empty();
    if (const std::string reason = hasSolution ? failureFor(*own) : ""; !reason.empty()) {
        review.problems.push_back(ErrorText::tr("the solution fails (%1)").arg(reason));
        hasSolution = false;
    }
    StartCensus starts;
    TextList examples;
    std::size_t failures = 0;
    std::size_t unvaried = 0;
    for (std::size_t i = 1; exercise.exercise->seedByStudent && i <= students; ++i) {
        if (progress && !progress(static_cast<double>(i - 1) / static_cast<double>(students)))
            return review;
        const Result<Assignment> assignment = assign(exercise, std::to_string(i), std::to_string(i));
        assert(assignment); // At worst, the student gets the author's seed.
        starts.add(*assignment);
        unvaried += assignment->options.seed == own->options.seed ? 1U : 0U;
        const std::string reason = hasSolution ? failureFor(*assignment) : "";
        if (!reason.empty() && ++failures <= 3)
            examples.push_back(Text("%1 (%2)").arg(i, reason));
    }
    if (failures > 0)
        review.problems.push_back(ErrorText::tr("the solution fails for %1 of %2 student IDs, such as %3")
                                      .arg(failures, students, Text::list(examples)));
    if (const Text difference = starts.difference(); !difference.isEmpty())
        review.warnings.push_back(
            ErrorText::tr("the student IDs start in different situations: %1. If nobody works on the "
                          "exercise yet, select the start in the editor's list and click “Student starts "
                          "here” again, or let the last step wait for a condition instead of a time.")
                .arg(difference));
    // If the preparation names the first of five leaders, 3% of the IDs get none of their own seeds. That is harmless.
    constexpr std::size_t toleratedPercent = 10;
    if (unvaried * 100 > students * toleratedPercent)
        review.warnings.push_back(
            ErrorText::tr(
                "%1 of %2 student IDs get the same run, because other seeds rarely lead to this "
                "start. Name fewer nodes in the preparation and the goal, or start at another moment.")
                .arg(unvaried, students));
    return review;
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
