// SPDX-License-Identifier: MIT
#include "raftcore/storage/filelock.h"

#include "raftcore/storage/messages.h"

#include <QCoreApplication>
#include <QFile>
#include <QLockFile>
#include <QSysInfo>

#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace raft::storage {

FileLock::FileLock(const QString& path) : m_path(QFile::encodeName(path)) { }

FileLock::~FileLock()
{
    if (m_isHeld && isAtPath())
        ::unlink(m_path.constData());
    if (m_descriptor >= 0)
        ::close(m_descriptor);
}

bool FileLock::isAtPath() const
{
    struct stat opened = {}, named = {};
    return ::fstat(m_descriptor, &opened) == 0 && ::stat(m_path.constData(), &named) == 0
        && opened.st_dev == named.st_dev && opened.st_ino == named.st_ino;
}

Result<std::unique_ptr<FileLock>> FileLock::acquire(const QString& path, const QString& subject)
{
    constexpr int attempts = 100;
    for (int attempt = 0; attempt < attempts; ++attempt) {
        std::unique_ptr<FileLock> lock(new FileLock(path));
        int& descriptor = lock->m_descriptor;
        descriptor = ::open(lock->m_path.constData(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0666);
        const int openError = descriptor < 0 ? errno : 0;
        if (openError == EACCES) // left by another user
            descriptor = ::open(lock->m_path.constData(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
        if (descriptor < 0)
            return message::cannotWrite(path, message::systemReason(openError));
        if (::flock(descriptor, LOCK_EX | LOCK_NB) != 0) {
            const bool isLocked = errno == EWOULDBLOCK;
            qint64 pid = 0;
            QString host, program;
            QLockFile(path).getLockInfo(&pid, &host, &program);
            // On a file system without locks, the contents are the only evidence.
            if (isLocked
                || (pid > 0
                    && (host != QSysInfo::machineHostName() || ::kill(static_cast<pid_t>(pid), 0) == 0
                        || errno == EPERM)))
                return message::inUse(subject, program, pid, host);
        }
        // The previous holder removes the file, possibly after we opened it.
        lock->m_isHeld = lock->isAtPath();
        if (!lock->m_isHeld || openError != 0)
            continue; // releasing the lock removes the other user's file
        const QByteArray holder = QByteArray::number(QCoreApplication::applicationPid()) + '\n'
            + QCoreApplication::applicationName().toUtf8() + '\n' + QSysInfo::machineHostName().toUtf8()
            + '\n';
        if (::ftruncate(descriptor, 0) != 0
            || ::write(descriptor, holder.constData(), static_cast<std::size_t>(holder.size())) < 0)
            return message::full(subject, message::systemReason(errno));
        return lock;
    }
    return message::cannotWrite(path, message::systemReason(EACCES));
}

} // namespace raft::storage
