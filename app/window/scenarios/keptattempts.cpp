// SPDX-License-Identifier: MIT
#include "app/window/scenarios/keptattempts.h"

#include "app/window/common/storesettings.h"

#include <QCryptographicHash>
#include <QSettings>

#include <algorithm>

namespace app::keptattempts {

namespace {

constexpr QLatin1String attemptSettings("lessons/attempts");

std::optional<raft::course::Submission> attemptIn(const QString& setting)
{
    auto kept = raft::course::submissionFromJson(QSettings().value(setting).toString().toStdString());
    return kept ? std::optional(std::move(*kept)) : std::nullopt;
}

// The setting that holds the attempt at this exercise, or else a free one. Exercises of one title get numbers.
QString settingOf(const raft::scenario::Scenario& exercise, const std::string& student)
{
    const QByteArray key =
        QByteArray::fromStdString(exercise.title + '\n' + (exercise.exercise->seedByStudent ? student : ""));
    QString first = attemptSettings + u'/'
        + QString::fromLatin1(QCryptographicHash::hash(key, QCryptographicHash::Sha1).toHex());
    const QStringList taken = QSettings().allKeys().filter(first);
    for (const QString& setting : taken) {
        if (const auto kept = attemptIn(setting);
            kept && raft::course::differenceBetween(kept->exercise, exercise).isEmpty())
            return setting;
    }
    // The attempt may be at an earlier version of a built-in exercise.
    if (exercise.path.starts_with(':') && taken == QStringList{first}) {
        if (const auto kept = attemptIn(first);
            kept && raft::course::grade(exercise, *kept).verdict != raft::course::Verdict::Changed)
            return first;
    }
    QString setting = first;
    for (int number = 2; taken.contains(setting); ++number)
        setting = first + u'-' + QString::number(number);
    return setting;
}

} // namespace

std::optional<raft::course::Submission> find(const raft::scenario::Scenario& exercise,
                                             const std::string& student)
{
    return attemptIn(settingOf(exercise, student));
}

Outcome keep(const raft::course::Assignment& assignment, const raft::course::Submission& attempt)
{
    const QString setting = settingOf(assignment.scenario, assignment.student);
    const auto solves = [&assignment](const raft::course::Submission& each) {
        return raft::course::grade(assignment.scenario, each).verdict == raft::course::Verdict::Solved;
    };
    if (const auto kept = attemptIn(setting); kept && solves(*kept) && !solves(attempt))
        return Outcome::SolutionStays;
    QSettings settings;
    if (attempt.moves.empty() && std::ranges::all_of(attempt.answers, &raft::scenario::Picks::empty))
        settings.remove(setting);
    else
        settings.setValue(setting, QString::fromStdString(raft::course::toJson(attempt)));
    return storeSettings(settings) ? Outcome::Kept : Outcome::Failed;
}

void remove(const raft::course::Assignment& assignment)
{
    QSettings().remove(settingOf(assignment.scenario, assignment.student));
}

void removeAll()
{
    QSettings().remove(attemptSettings);
}

} // namespace app::keptattempts
