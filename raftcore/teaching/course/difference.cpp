// SPDX-License-Identifier: MIT
// Which changes to an exercise make it another one.
#include "raftcore/files/errortext.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/teaching/course/authoring.h"
#include "raftcore/teaching/course/submission.h"

#include <algorithm>
#include <cassert>
#include <ranges>

namespace raft::course {

using files::ErrorText;
using scenario::Scenario;

namespace {

Scenario bare()
{
    Scenario empty;
    empty.exercise.emplace();
    return empty;
}

// A condition keeps its text, but a student's editor or script may have sorted the members of each object.
bool isSame(const Scenario& one, const Scenario& other)
{
    rapidjson::Document first;
    rapidjson::Document second;
    first.Parse(scenario::toJson(one).c_str());
    second.Parse(scenario::toJson(other).c_str());
    assert(!first.HasParseError() && !second.HasParseError());
    return first.operator==(second); // The plain operator is ambiguous in C++20.
}

Scenario preparationOf(const Scenario& exercise)
{
    Scenario kept = bare();
    kept.cluster = exercise.cluster;
    kept.cluster.name.clear();
    kept.exercise->seedByStudent = exercise.exercise->seedByStudent;
    for (const scenario::Step& step : exercise.steps) {
        if (!step.until && step.as.empty() && step.commands.empty())
            continue;
        scenario::Step& own = kept.steps.emplace_back();
        std::tie(own.in, own.until, own.within, own.as, own.commands, own.mayBeRefused, own.keep, own.every) =
            std::tie(step.in, step.until, step.within, step.as, step.commands, step.mayBeRefused, step.keep,
                     step.every);
    }
    return kept;
}

Scenario goalOf(const scenario::Exercise& exercise)
{
    Scenario kept = bare();
    kept.exercise->goal = exercise.goal;
    for (scenario::GoalPart& part : kept.exercise->goal)
        part.say.clear();
    return kept;
}

std::set<std::string> allowedIn(const scenario::Exercise& exercise)
{
    return exercise.allow | std::views::transform(scenario::moveKindNamed)
        | std::ranges::to<std::set<std::string>>();
}

// An answer is known by its position. A text may be reworded, but not turn up at another one.
bool isReordered(const std::vector<std::string>& ours, const std::vector<std::string>& theirs)
{
    for (std::size_t i = 0; i < std::min(ours.size(), theirs.size()); ++i) {
        if (ours[i] != theirs[i] && std::ranges::contains(theirs, ours[i]))
            return true;
    }
    return ours.size() != theirs.size();
}

Text differenceInQuestions(const Scenario& handedIn, const Scenario& lecturers)
{
    const std::array all{questionsOf(handedIn), questionsOf(lecturers)};
    std::array<std::vector<std::string>, 2> texts;
    for (std::size_t side = 0; side < all.size(); ++side)
        std::ranges::transform(all.at(side), std::back_inserter(texts.at(side)), &scenario::Question::text);
    if (isReordered(texts[0], texts[1]))
        return ErrorText::tr("the number or order of the questions differs");
    for (std::size_t i = 0; i < all[0].size(); ++i) {
        if (isReordered(all[0][i]->answers, all[1][i]->answers))
            return ErrorText::tr("the number or order of the answers to question %1 differs").arg(i + 1);
    }
    return {};
}

} // namespace

Text differenceBetween(const Scenario& handedIn, const Scenario& lecturers, Grading how)
{
    if (!isSame(preparationOf(handedIn), preparationOf(lecturers)))
        return ErrorText::tr("the cluster or its preparation differs");
    const scenario::Exercise& theirs = *handedIn.exercise;
    const scenario::Exercise& ours = *lecturers.exercise;
    if (const Text questions = differenceInQuestions(handedIn, lecturers);
        !questions.isEmpty() || how == Grading::AgainstNewGoal)
        return questions;
    if (!isSame(goalOf(theirs), goalOf(ours)))
        return ErrorText::tr("the goal differs (see --regrade)");
    if (allowedIn(theirs) != allowedIn(ours))
        return ErrorText::tr("the allowed commands differ (see --regrade)");
    return theirs.moves != ours.moves || theirs.within != ours.within
        ? ErrorText::tr("the limit on moves or time differs (see --regrade)")
        : Text();
}

} // namespace raft::course
