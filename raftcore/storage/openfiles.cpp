// SPDX-License-Identifier: MIT
#include "raftcore/storage/openfiles.h"

#include "raftcore/platform/descriptors.h"
#include "raftcore/storage/sqliteconnection.h"
#include "raftcore/storage/statement.h"

#include <QFileInfo>
#include <QOperatingSystemVersion>
#include <QtEndian>

namespace raft::storage {

namespace {

// All places and sizes here are a part of SQLite's file formats.
constexpr qint64 logHeaderBytes = 32, frameHeaderBytes = 24, saltInFrame = 8;

QByteArray bytesAt(QFile& file, qint64 place, qint64 count)
{
    return file.isOpen() && file.seek(place) ? file.read(count) : QByteArray();
}

std::filesystem::file_time_type modifiedAt(const QFile& file)
{
    std::error_code isMissing;
    return std::filesystem::last_write_time(file.filesystemFileName(), isMissing);
}

} // namespace

OpenFiles::OpenFiles(const QString& database)
    : m_database(database)
    , m_log(QFileInfo(database).canonicalFilePath() + QStringLiteral("-wal"))
    , m_index(QFileInfo(database).canonicalFilePath() + QStringLiteral("-shm"))
{
    constexpr QIODevice::OpenMode mode = QIODevice::ReadOnly | QIODevice::Unbuffered;
    // SQLite's source calls these places SHARED_FIRST, SHARED_SIZE and UNIX_SHM_DMS.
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
    // Another program may touch the database or run a checkpoint, but neither takes a write out of it.
    if (const Version former = m_version; modifiedAt(m_database) != former.modified) {
        noteCheckpoint();
        if (!former.disk.empty() && (m_version.disk != former.disk || m_version.writes < former.writes))
            return m_database.fileName();
    }
    const quint32 formerFrames = m_indexHeader.frames;
    if (!readIndex())
        return m_index.fileName();
    // An older or emptied log lacks the frames that the index counts. SQLite goes on writing behind that gap, so the last
    // frame of the former check must be there too. A frame that is left over from before a checkpoint has another salt.
    const qint64 pageBytes = m_indexHeader.pageBytes == 1 ? 65'536 : m_indexHeader.pageBytes;
    const QByteArrayView salt(m_indexHeader.salt.data(), std::ssize(m_indexHeader.salt));
    for (const quint32 frame : {std::min(formerFrames, m_indexHeader.frames), m_indexHeader.frames}) {
        const qint64 place = logHeaderBytes + ((qint64{frame} - 1) * (frameHeaderBytes + pageBytes));
        if (frame > 0 && bytesAt(m_log, place + saltInFrame, salt.size()) != salt)
            return m_log.fileName();
    }
    return std::nullopt;
}

bool OpenFiles::readIndex()
{
    const QByteArray bytes = bytesAt(m_index, 0, sizeof(IndexHeader));
    const auto header =
        bytes.size() == sizeof(IndexHeader) ? qFromUnaligned<IndexHeader>(bytes.data()) : IndexHeader();
    if (header.version == 0
        || static_cast<qint32>(header.commits - m_indexHeader.commits) < 0) // The count wraps.
        return false;
    m_indexHeader = header;
    return true;
}

void OpenFiles::noteCheckpoint()
{
    m_version = {modifiedAt(m_database), {}, 0};
    SqliteConnection alone(m_database.fileName());
    Statement query(alone, "SELECT value, writes FROM meta, state WHERE key = 'disk'");
    // After a partial checkpoint, the header may count pages that the file lacks. The pragma accepts that.
    if (alone.open(SqliteConnection::Access::Alone)
        && alone.execute(QStringLiteral("PRAGMA writable_schema = ON")) && query.next())
        m_version = {m_version.modified, query.text(0), query.number(1)};
}

bool OpenFiles::flushLog() const
{
    constexpr bool isMac = QOperatingSystemVersion::currentType() == QOperatingSystemVersion::MacOS;
    return !isMac || platform::flushToDisk(m_log.handle());
}

} // namespace raft::storage
