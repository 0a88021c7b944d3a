// SPDX-License-Identifier: MIT
#include "app/window/scenarios/lessonactivity.h"

#include "app/window/common/tr.h"
#include "app/window/document/resumedrun.h"
#include "raftcore/scenario/library.h"

#include <QCryptographicHash>
#include <QFileInfo>

namespace app {

namespace {

raft::Result<raft::scenario::Scenario> lessonAt(const QString& path)
{
    const QFileInfo file(path);
    if (!file.isFile())
        return raft::Error{};
    return raft::scenario::find((path.startsWith(u':') ? file.completeBaseName() : path).toStdString());
}

QString hashOfLesson(const raft::scenario::Scenario& lesson)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(QByteArray::fromStdString(toJson(lesson)), QCryptographicHash::Sha256)
            .toHex());
}

} // namespace

WantedLayout layoutOf(const raft::scenario::Scenario& lesson, WantedLayout::Timeline timeline)
{
    QStringList panels;
    for (const std::string& id : lesson.panels.value_or(std::vector<std::string>{"logs"}))
        panels << QString::fromStdString(id);
    return {.isTemporary = true, .panels = panels, .timeline = timeline};
}

QJsonObject referenceTo(const std::string& path)
{
    const QString absolute = QFileInfo(QString::fromStdString(path)).absoluteFilePath();
    const auto lesson = lessonAt(absolute);
    return lesson
        ? QJsonObject{{QStringLiteral("path"), absolute}, {QStringLiteral("hash"), hashOfLesson(*lesson)}}
        : QJsonObject();
}

std::optional<raft::scenario::Scenario> fileReferredToBy(const QJsonValue& reference)
{
    auto lesson = lessonAt(reference[u"path"].toString());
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
