// SPDX-License-Identifier: MIT
// Normalizing an id takes Unicode's tables, which the engine leaves to its host.
#include "raftcore/course/submission.h"

#include <QString>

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

Grade grade(const scenario::Scenario& lecturersCopy, const Submission& submission)
{
    return grade(lecturersCopy, submission, normalizedId(submission.student));
}

} // namespace raft::course
