// SPDX-License-Identifier: MIT
#include "raftcore/storage/openfiles.h"

#include "raftcore/platform/descriptors.h"

#include <QFileInfo>
#include <QOperatingSystemVersion>

namespace raft::storage {

namespace {

QByteArray headerOf(QFile& file)
{
    constexpr qint64 headerBytes = 100; // in SQLite's file format
    return file.isOpen() && file.seek(0) ? file.read(headerBytes) : QByteArray();
}

} // namespace

OpenFiles::OpenFiles(const QString& database)
    : m_database(database)
    , m_log(QFileInfo(database).canonicalFilePath() + QStringLiteral("-wal"))
    , m_index(QFileInfo(database).canonicalFilePath() + QStringLiteral("-shm"))
{
    constexpr QIODevice::OpenMode mode = QIODevice::ReadOnly | QIODevice::Unbuffered;
    // These places are a part of SQLite's file format. Its source calls them SHARED_FIRST, SHARED_SIZE and UNIX_SHM_DMS.
    constexpr std::int64_t sharedFirst = 0x4000'0002, sharedSize = 510, indexInUse = 128;
    if (m_database.open(mode))
        platform::holdSharedLock(m_database.handle(), sharedFirst, sharedSize);
    if (m_index.open(mode))
        platform::holdSharedLock(m_index.handle(), indexInUse, 1);
    [[maybe_unused]] const bool isOpen = m_log.open(mode); // A file that is not open counts as unlinked.
    noteCheckpoint();
}

std::optional<QString> OpenFiles::findUnlinked() const
{
    for (const QFile* file : {&m_database, &m_log, &m_index}) {
        if (!platform::isAtPath(file->handle(), file->fileName().toStdString()))
            return file->fileName();
    }
    return std::nullopt;
}

std::optional<QString> OpenFiles::findOverwritten()
{
    if (headerOf(m_database) != m_header)
        return m_database.fileName();
    // If the log was emptied, SQLite has written behind a hole, which reads as zeros.
    return headerOf(m_log).startsWith('\0') ? std::optional(m_log.fileName()) : std::nullopt;
}

void OpenFiles::noteCheckpoint()
{
    m_header = headerOf(m_database);
}

bool OpenFiles::flushLog() const
{
    constexpr bool isMac = QOperatingSystemVersion::currentType() == QOperatingSystemVersion::MacOS;
    return !isMac || platform::flushToDisk(m_log.handle());
}

} // namespace raft::storage
