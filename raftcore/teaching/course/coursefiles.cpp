// SPDX-License-Identifier: MIT
// Submissions and handouts as files, which the engine leaves to its host.
#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/files/output.h"
#include "raftcore/platform/paths.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/texts.h"
#include "raftcore/teaching/course/authoring.h"
#include "raftcore/teaching/course/submission.h"

#include <filesystem>

namespace raft::course {

using files::ErrorText;
using scenario::Scenario;

Result<Submission> loadSubmission(const std::string& path)
{
    const Result<std::string> text = files::readText(path, files::limit::scenarioBytes);
    return text ? submissionFromJson(*text) : text.error();
}

bool isSubmission(const std::string& path)
{
    return scenario::declaresFormat(path, QStringLiteral("submission"));
}

Result<Ok> saveStudentsCopy(const std::string& path, const Scenario& exercise)
{
    namespace fs = std::filesystem;
    if (const Result<Assignment> assignment = assign(exercise); !assignment)
        return assignment.error();
    std::error_code error;
    const fs::path file = platform::toPath(path);
    if (path != "-" && fs::is_regular_file(file, error)) {
        if (const auto old = scenario::load(path); old && !(old->exercise && old->exercise->isForStudents))
            return files::cannotWrite(
                path,
                ErrorText::tr("that would overwrite a lesson or a lecturer's copy; choose another name"));
    }
    const Scenario copy = studentsCopy(exercise);
    if (Result<Ok> saved = scenario::save(path, copy);
        !saved || !fs::is_regular_file(fs::symlink_status(file, error)))
        return saved;
    for (const std::string& language : scenario::languagesBeside(exercise)) {
        const Result<scenario::Texts> texts = scenario::textsBeside(exercise, {language});
        if (!texts)
            return texts.error();
        const fs::path folder = file.parent_path() / language;
        if (Result<Ok> made = files::makeFolder(platform::toName(folder)); !made)
            return made;
        if (Result<Ok> saved =
                files::writeFile(platform::toName(folder / file.filename()), scenario::toJson(*texts, copy));
            !saved)
            return saved;
    }
    return Ok{};
}

} // namespace raft::course
