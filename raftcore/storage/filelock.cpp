// SPDX-License-Identifier: MIT
#include "raftcore/storage/filelock.h"

#include "raftcore/platform/process.h"
#include "raftcore/storage/messages.h"

#include <QCoreApplication>
#include <QFile>
#include <QLockFile>
#include <QSysInfo>

#include <cerrno>

namespace raft::storage {

FileLock::FileLock(const QString& path) : m_file(path.toStdString()) { }

bool FileLock::isHeld(const QString& path)
{
    if (!QFile::exists(path))
        return false;
    const platform::LockFile file(path.toStdString());
    return file.isOpen() && !file.lock() && errno == EWOULDBLOCK;
}

Result<std::unique_ptr<FileLock>> FileLock::acquire(const QString& path, const QString& subject)
{
    constexpr int attempts = 100;
    for (int attempt = 0; attempt < attempts; ++attempt) {
        std::unique_ptr<FileLock> lock(new FileLock(path));
        platform::LockFile& file = lock->m_file;
        if (!file.isOpen())
            return message::cannotWrite(path, message::systemReason(file.openError()));
        if (!file.lock()) {
            const bool isLocked = errno == EWOULDBLOCK;
            qint64 pid = 0;
            QString host, program;
            QLockFile(path).getLockInfo(&pid, &host, &program);
            // On a file system without locks, the contents are the only evidence.
            if (isLocked
                || (pid > 0 && (host != QSysInfo::machineHostName() || platform::processExists(pid))))
                return message::inUse(subject, program, pid, host);
        }
        if (!file.claim() || file.openError() != 0)
            continue; // releasing the lock removes the other user's file
        const QByteArray holder = QByteArray::number(QCoreApplication::applicationPid()) + '\n'
            + QCoreApplication::applicationName().toUtf8() + '\n' + QSysInfo::machineHostName().toUtf8()
            + '\n';
        if (!file.setContents(holder.toStdString()))
            return message::full(subject, message::systemReason(errno));
        return lock;
    }
    return message::cannotWrite(path, message::systemReason(EACCES));
}

} // namespace raft::storage
