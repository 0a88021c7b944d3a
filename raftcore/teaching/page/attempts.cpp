// SPDX-License-Identifier: MIT
#include "raftcore/teaching/page/attempts.h"

#include "raftcore/files/input.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/teaching/course/authoring.h"
#include "raftcore/teaching/course/sha256.h"

#include <algorithm>

namespace raft::page {

namespace {

std::string keyOf(const scenario::Scenario& exercise)
{
    const auto digest = course::sha256(scenario::toJson(course::studentsCopy(exercise)));
    return std::to_string(digest[0]) + '-' + std::to_string(digest[1]);
}

// A lecturer may reword any text. But with too many new words, this may as well be the next week's exercise.
bool isReworded(const scenario::Scenario& one, const scenario::Scenario& other)
{
    const auto isSame = [&](const scenario::Question* ours, const scenario::Question* theirs) {
        return ours->text == theirs->text || (one.title == other.title && ours->answers == theirs->answers);
    };
    return std::ranges::equal(course::questionsOf(one), course::questionsOf(other), isSame);
}

} // namespace

Result<Value> identify(const std::string& file)
{
    const Result<std::string> json = files::cleanJson(file);
    const auto lines = json ? trace::JsonLines::parse(*json) : json.error();
    if (!lines)
        return lines.error();
    const bool isSubmission = lines->root().IsObject() && trace::find(lines->root(), "submission") != nullptr;
    const Result<course::Submission> attempt =
        isSubmission ? course::submissionFromJson(*json) : course::Submission();
    if (!attempt)
        return attempt.error();
    const Result<scenario::Scenario> lesson = isSubmission ? attempt->exercise : scenario::fromJson(*json);
    if (!lesson)
        return lesson.error();
    Values answers;
    for (const scenario::Picks& picks : attempt->answers)
        answers.emplace_back(Values(picks.begin(), picks.end()));
    return Value::object({{"file", scenario::toJson(*lesson)},
                          {"studentsCopy", scenario::toJson(course::studentsCopy(*lesson))},
                          {"key", keyOf(*lesson)},
                          {"title", lesson->title},
                          {"isExercise", lesson->exercise.has_value()},
                          {"varies", lesson->exercise && lesson->exercise->seedByStudent},
                          {"student", attempt->student},
                          {"answers", answers},
                          {"attempt", isSubmission ? *json : ""}});
}

Value relate(const std::vector<std::string>& exercises, const std::vector<std::string>& attempts)
{
    std::map<std::size_t, scenario::Scenario> attempted;
    for (std::size_t i = 0; i < attempts.size(); ++i) {
        if (Result<course::Submission> attempt = course::submissionFromJson(attempts[i]))
            attempted.emplace(i, std::move(attempt->exercise));
    }
    Values relations;
    for (const std::string& file : exercises) {
        const Result<scenario::Scenario> ours = scenario::fromJson(file);
        Values same;
        Values similar;
        for (const auto& [place, theirs] : attempted) {
            if (!ours || !ours->exercise
                || !course::differenceBetween(theirs, *ours, course::Grading::AgainstNewGoal).isEmpty())
                continue;
            const bool hasSameTask = course::differenceBetween(theirs, *ours).isEmpty();
            if (hasSameTask && isReworded(theirs, *ours))
                same.emplace_back(place);
            else if (hasSameTask || theirs.title == ours->title)
                similar.emplace_back(place);
        }
        relations.push_back(
            Value::object({{"key", ours ? keyOf(*ours) : ""}, {"same", same}, {"similar", similar}}));
    }
    return relations;
}

bool solvesItsExercise(const std::string& attempt, const std::string& normalizedStudent)
{
    const Result<course::Submission> read = course::submissionFromJson(attempt);
    return read && course::grade(read->exercise, *read, normalizedStudent).verdict == course::Verdict::Solved;
}

course::Submission allowedPart(course::Submission attempt, const scenario::Exercise& exercise)
{
    std::uint64_t made = 0;
    for (auto move = attempt.moves.begin(); move != attempt.moves.end(); ++move) {
        if (!scenario::checkMove(exercise, move->command, made)) {
            attempt.events = std::max<std::uint64_t>(move->event, 1) - 1;
            attempt.moves.erase(move, attempt.moves.end());
            break;
        }
        made += scenario::moveKind(move->command).empty() ? 0U : 1U;
    }
    return attempt;
}

} // namespace raft::page
