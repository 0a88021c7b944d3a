// SPDX-License-Identifier: MIT
#include "raftcore/course/authoring.h"

#include "raftcore/course/submission.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/moves.h"
#include "raftcore/scenario/texts.h"
#include "raftcore/trace/json.h"

#include <algorithm>
#include <filesystem>

namespace raft::course {

using files::ErrorText;
using scenario::Scenario;

std::vector<std::string> problemsOf(const Scenario& exercise)
{
    if (!exercise.exercise)
        return {};
    const Result<Assignment> assignment = assign(exercise);
    if (!assignment)
        return {assignment.error().message};
    std::vector<std::string> problems;
    if (runToGoal(*assignment, *startLab(*assignment)).isSolved)
        problems.push_back(ErrorText::tr("the goal is reached without any move"));
    if (!exercise.exercise->solution.empty() || !exercise.exercise->solutionSchedule.empty()) {
        const Result<Submission> solution = solve(*assignment);
        const std::string reason = solution ? grade(exercise, *solution).reason : solution.error().message;
        if (!reason.empty())
            problems.push_back(ErrorText::tr("the solution fails (%1)").arg(reason));
    }
    return problems;
}

Scenario studentsCopy(Scenario exercise)
{
    if (!exercise.exercise)
        return exercise;
    const auto removeKey = [](scenario::Question& question) {
        scenario::Question bare;
        bare.text = std::move(question.text);
        bare.answers = std::move(question.answers);
        bare.hasKey = false;
        question = std::move(bare);
    };
    for (scenario::Step& step : exercise.steps) {
        step.why.clear();
        step.expect.clear();
        if (step.ask)
            removeKey(*step.ask);
    }
    exercise.expect.clear();
    exercise.moral.clear();
    scenario::Exercise& task = *exercise.exercise;
    std::for_each(task.questions.begin(), task.questions.end(), removeKey);
    task.solution.clear();
    task.solutionSchedule.clear();
    task.isForStudents = true;
    exercise.path.clear(); // the translations there belong to the lecturer's copy
    return exercise;
}

Result<Ok> saveStudentsCopy(const std::string& path, const Scenario& exercise)
{
    namespace fs = std::filesystem;
    if (const Result<Assignment> assignment = assign(exercise); !assignment)
        return assignment.error();
    std::error_code error;
    if (path != "-" && fs::is_regular_file(path, error)) {
        if (const auto old = scenario::load(path); old && !(old->exercise && old->exercise->isForStudents))
            return files::cannotWrite(
                path,
                ErrorText::tr("that would overwrite a lesson or a lecturer's copy; choose another name"));
    }
    const Scenario copy = studentsCopy(exercise);
    if (Result<Ok> saved = scenario::save(path, copy);
        !saved || !fs::is_regular_file(fs::symlink_status(path, error)))
        return saved;
    for (const std::string& language : scenario::languagesBeside(exercise)) {
        const Result<scenario::Texts> texts = scenario::textsBeside(exercise, {language});
        if (!texts)
            return texts.error();
        const fs::path folder = fs::path(path).parent_path() / language;
        fs::create_directory(folder, error); // writing reports the failure
        if (Result<Ok> saved =
                files::writeFile(folder / fs::path(path).filename(), scenario::toJson(*texts, copy));
            !saved)
            return saved;
    }
    return Ok{};
}

} // namespace raft::course
