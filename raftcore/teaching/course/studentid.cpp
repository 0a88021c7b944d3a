// SPDX-License-Identifier: MIT
// Normalizing an id takes Unicode's tables, which the engine leaves to its host.
#include "raftcore/scenario/library.h"
#include "raftcore/teaching/course/submission.h"

#include <QFileInfo>

namespace raft::course {

std::string normalizedId(const std::string& student)
{
    return QString::fromStdString(student)
        .normalized(QString::NormalizationForm_KC)
        .simplified()
        .toCaseFolded()
        .toStdString();
}

Result<Assignment> assign(scenario::Scenario exercise, const std::string& student)
{
    return assign(std::move(exercise), student, normalizedId(student));
}

Grade grade(const scenario::Scenario& lecturersCopy, const Submission& submission, Grading how)
{
    const std::string id = normalizedId(submission.student);
    for (const scenario::Shipped& each : scenario::shippedExercises()) {
        const QString earlier = QString::fromStdString(":/earlier/" + each.name + ".json");
        if (how == Grading::AgainstNewGoal || !QFileInfo::exists(earlier))
            continue;
        const auto current = scenario::find(each.name);
        const auto text = scenario::readText(earlier);
        const auto former = text ? scenario::fromJson(*text) : text.error();
        if (current && former && differenceBetween(*current, lecturersCopy).isEmpty()
            && differenceBetween(submission.exercise, *former).isEmpty())
            return grade(*former, submission, id);
    }
    return grade(lecturersCopy, submission, id, how);
}

} // namespace raft::course
