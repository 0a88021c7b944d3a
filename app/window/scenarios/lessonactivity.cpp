// SPDX-License-Identifier: MIT
#include "app/window/scenarios/lessonactivity.h"

#include "app/window/common/tr.h"
#include "app/window/document/resumedrun.h"
#include "raftcore/scenario/library.h"

#include <QCryptographicHash>
#include <QFileInfo>
#include <QSettings>

#include <algorithm>
#include <ranges>

namespace app {

namespace {

raft::Result<raft::scenario::Scenario> lessonAt(const QString& path)
{
    const QFileInfo file(path);
    if (!file.isFile())
        return raft::Error{};
    return raft::scenario::find((path.startsWith(u':') ? file.completeBaseName() : path).toStdString());
}

QString hashOf(const QByteArray& bytes)
{
    return QString::fromLatin1(QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex());
}

QString hashOfLesson(const raft::scenario::Scenario& lesson)
{
    return hashOf(QByteArray::fromStdString(toJson(lesson)));
}

QString settingOfFile(const QString& key)
{
    return QStringLiteral("lessonFiles/") + key;
}

} // namespace

WantedLayout layoutOf(const raft::scenario::Scenario& lesson, WantedLayout::Timeline timeline)
{
    QStringList panels;
    for (const std::string& id : lesson.panels.value_or(std::vector<std::string>{"logs"}))
        panels << QString::fromStdString(id);
    auto shows = lesson.steps | std::views::filter([](const auto& step) { return step.show.has_value(); });
    const auto hasLogs = [](const auto& step) { return std::ranges::contains(*step.show, "logs"); };
    if (panels.contains(u"votes") && !panels.contains(u"logs")
        && (shows.empty() || std::ranges::any_of(shows, hasLogs)))
        panels << QStringLiteral("logs");
    return {.isTemporary = true,
            .panels = panels,
            .timeline = timeline,
            .view = QString::fromStdString(lesson.firstView().value_or("logs"))};
}

QJsonObject referenceTo(const std::string& path)
{
    const QString absolute = QFileInfo(QString::fromStdString(path)).absoluteFilePath();
    const auto lesson = lessonAt(absolute);
    if (!lesson)
        return {};
    if (absolute.startsWith(u':')) // A built-in lesson has the same path for everybody.
        return {{QStringLiteral("path"), absolute}, {QStringLiteral("hash"), hashOfLesson(*lesson)}};
    const QString key = hashOf(absolute.toUtf8());
    if (QSettings settings; settings.value(settingOfFile(key)) != absolute)
        settings.setValue(settingOfFile(key), absolute);
    return {{QStringLiteral("key"), key}, {QStringLiteral("hash"), hashOfLesson(*lesson)}};
}

std::optional<raft::scenario::Scenario> fileReferredToBy(const QJsonValue& reference)
{
    const QString key = reference[u"key"].toString();
    auto lesson = lessonAt(key.isEmpty() ? reference[u"path"].toString()
                                         : QSettings().value(settingOfFile(key)).toString());
    return lesson && hashOfLesson(*lesson) == reference[u"hash"].toString()
        ? std::optional(std::move(*lesson))
        : std::nullopt;
}

raft::Result<raft::Ok> checkRunsFromSeed(const ResumedRun& run, std::size_t branch)
{
    if (branch < run.branches.size() && run.branches[branch].lab && !run.branches[branch].lab->isRebuilt())
        return raft::Ok{};
    return raft::Error{Tr::tr("its branch is missing, or runs differently in this release").toStdString()};
}

} // namespace app
