// SPDX-License-Identifier: MIT
#include "raftcore/node/embedded/userkey.h"

#include "raftcore/platform/descriptors.h"
#include "raftcore/platform/paths.h"
#include "raftcore/storage/durablefiles.h"
#include "raftcore/storage/messages.h"

#include <QCoreApplication>
#include <QDir>
#include <QRandomGenerator>
#include <QStandardPaths>

#include <array>
#include <cerrno>
#include <span>

namespace raft {

namespace {

using KeyWords = std::array<quint32, 8>; // as many bits as SHA-256 has

// The file gets its name only when it is whole. If several nodes start at once, the key of the first one stays.
Result<Ok> makeKeyFile(const QString& path)
{
    if (const QString folder = QFileInfo(path).path(); !QDir().mkpath(folder))
        return storage::message::cannotMakeDirectory(folder);
    KeyWords words{};
    QRandomGenerator::system()->generate(words.begin(), words.end());
    const QByteArray line = QByteArrayView(std::as_bytes(std::span(words))).toByteArray().toHex() + '\n';
    QFile file(storage::temporaryNameFor(path));
    if (const auto created = storage::createPrivate(file.fileName()); !created)
        return storage::message::renamed(created.error(), file.fileName(), path);
    bool isMade = file.open(QIODevice::WriteOnly | QIODevice::Unbuffered) && file.write(line) == line.size()
        && platform::flushToDisk(file.handle());
    file.close();
    isMade = isMade && platform::moveToFreeName(file.fileName().toStdString(), path.toStdString());
    const int error = errno;
    file.remove();
    if (isMade || error == EEXIST)
        return Ok{};
    return storage::message::cannotWrite(path, storage::message::systemReason(error));
}

Result<QByteArray> readKeyFile(const QString& path)
{
    if (platform::belongsToOtherUser(path.toStdString())) {
        const QFileInfo info(path);
        return Error{
            QCoreApplication::translate(
                "RaftNode",
                "%1 belongs to the user %2. Run the node as that user, or with your own home folder.")
                .arg(storage::message::forPerson(path),
                     info.owner().isEmpty() ? QString::number(info.ownerId()) : info.owner())
                .toStdString()};
    }
    QFile file(path);
    if (file.open(QIODevice::ReadOnly) && platform::isPrivate(file.handle())) {
        constexpr qsizetype digits = 2 * sizeof(KeyWords);
        if (QByteArray key = file.read(digits); key.size() == digits)
            return key;
    }
    return Error{QCoreApplication::translate("RaftNode",
                                             "%1 is damaged, or other users have access to it. Delete it, "
                                             "and restart all nodes that use it.")
                     .arg(storage::message::forPerson(path))
                     .toStdString()};
}

} // namespace

Result<QByteArray> userKey()
{
    const QString path = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation)
        + QStringLiteral("/raftarium/key");
    const Result<Ok> made = QFile::exists(path) ? Ok{} : makeKeyFile(path);
    auto key = made ? readKeyFile(path) : made.error();
    if (key)
        return key;
    return Error{QCoreApplication::translate("RaftNode",
                                             "Without the option key, a node needs a private file for the "
                                             "user's key. %1 You can also give all members the same key.")
                     .arg(QString::fromStdString(key.error().message))
                     .toStdString()};
}

} // namespace raft
