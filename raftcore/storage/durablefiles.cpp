// SPDX-License-Identifier: MIT
#include "raftcore/storage/durablefiles.h"

#include "raftcore/platform/descriptors.h"
#include "raftcore/platform/paths.h"
#include "raftcore/storage/messages.h"

#include <QFile>
#include <QFileInfo>
#include <QRandomGenerator>

#include <cerrno>

namespace raft::storage {

Result<Ok> syncPath(const QString& path)
{
    if (!platform::flushToDisk(path.toStdString()))
        return message::cannotWrite(path, message::systemReason(errno));
    return Ok{};
}

Result<Ok> moveDurably(const QString& from, const QString& to, bool replaces)
{
    if (const auto synced = syncPath(from); !synced)
        return synced.error();
    const auto move = replaces ? platform::moveFile : platform::moveToFreeName;
    if (!move(from.toStdString(), to.toStdString()))
        return message::cannotWrite(to, message::systemReason(errno));
    return syncPath(QFileInfo(to).path());
}

Result<Ok> createPrivate(const QString& path)
{
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly | QIODevice::NewOnly, QFileDevice::ReadOwner | QFileDevice::WriteOwner))
        return message::cannotWrite(path, message::systemReason(file));
    return Ok{};
}

void makePrivate(const QString& path)
{
    QFile::setPermissions(path, QFile::permissions(path) & (QFileDevice::ReadOwner | QFileDevice::WriteOwner));
}

std::optional<QString> tryToCopy(const QString& from, const QString& to)
{
    QFile file(from);
    const qint64 size = file.size();
    if (!file.copy(to))
        return message::systemReason(file);
    if (QFileInfo(to).size() >= size)
        return std::nullopt;
    QFile::remove(to);
    return message::systemReason(ENOSPC);
}

Result<Ok> rewriteDurably(const QString& path)
{
    constexpr qint64 blockBytes = 1 << 20;
    QFile file(path);
    bool isFine = file.open(QIODevice::ReadWrite | QIODevice::ExistingOnly | QIODevice::Unbuffered);
    while (isFine && file.pos() < file.size()) {
        const qint64 start = file.pos();
        const QByteArray block = file.read(blockBytes);
        isFine = !block.isEmpty() && file.seek(start) && file.write(block) == block.size();
    }
    if (!isFine)
        return message::cannotWrite(path, message::systemReason(file));
    if (!platform::flushToDisk(file.handle()))
        return message::cannotWrite(path, message::systemReason(errno));
    return Ok{};
}

QString temporaryNameFor(const QString& path)
{
    return QFileInfo(path).path() + QStringLiteral("/.raftarium-") + newRandomId();
}

QString newRandomId()
{
    return QStringLiteral("%1").arg(QRandomGenerator::system()->generate64(), 16, 16, QLatin1Char('0'));
}

} // namespace raft::storage
