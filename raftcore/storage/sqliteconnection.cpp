// SPDX-License-Identifier: MIT
#include "raftcore/storage/sqliteconnection.h"

#include "raftcore/storage/messages.h"
#include "raftcore/storage/statement.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <cerrno>
#include <sqlite3.h>

namespace raft::storage {

namespace {

// SQLite has a code only for ENOSPC, and none for an exceeded quota or a lack of descriptors. The cause is kept by the
// connection if a statement failed, by the file if a commit failed, and only by errno for the WAL's index.
int exceededLimit(sqlite3* connection)
{
    const int ofThread = std::exchange(errno, 0);
    int ofDatabase = 0, ofJournal = 0;
    sqlite3_file* journal = nullptr;
    sqlite3_file_control(connection, "main", SQLITE_FCNTL_LAST_ERRNO, &ofDatabase);
    sqlite3_file_control(connection, "main", SQLITE_FCNTL_JOURNAL_POINTER, &journal);
    if (journal != nullptr && journal->pMethods != nullptr && journal->pMethods->xFileControl != nullptr)
        journal->pMethods->xFileControl(journal, SQLITE_FCNTL_LAST_ERRNO, &ofJournal);
    for (const int cause : {sqlite3_system_errno(connection), ofDatabase, ofJournal, ofThread}) {
        if (cause == EDQUOT || cause == ENOSPC || cause == EFBIG || cause == EMFILE || cause == ENFILE)
            return cause;
    }
    return 0;
}

} // namespace

SqliteConnection::SqliteConnection(QString path, bool isOfNode) : m_path(std::move(path)), m_isOfNode(isOfNode) { }

SqliteConnection::~SqliteConnection()
{
    close();
}

Result<Ok> SqliteConnection::open(Access access)
{
    close();
    int mode = access == Access::ReadWrite ? SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE : SQLITE_OPEN_READONLY;
    QByteArray name = m_path.toUtf8();
    if (access == Access::Alone) {
        const QByteArray whole = QFileInfo(m_path).absoluteFilePath().toUtf8().toPercentEncoding("/:");
        name = (whole.startsWith('/') ? "file://" : "file:///") + whole + "?immutable=1";
        mode |= SQLITE_OPEN_URI;
    }
    const int code = sqlite3_open_v2(name.constData(), &m_handle, mode | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_PRIVATECACHE, nullptr);
    if (code != SQLITE_OK) {
        const Error error = explain(code);
        close();
        return error;
    }
    sqlite3_busy_timeout(m_handle, patienceMs);
    return Ok{};
}

void SqliteConnection::close()
{
    sqlite3_close_v2(std::exchange(m_handle, nullptr));
}

Result<Ok> SqliteConnection::execute(const QString& sql) const
{
    return Statement(*this, sql.toStdString()).run();
}

Result<QVariant> SqliteConnection::value(const QString& sql) const
{
    Statement query(*this, sql.toStdString());
    if (!query.next())
        return query.failure().value_or(message::damaged(m_path, sql));
    return QVariant(QString::fromStdString(query.text(0)));
}

Error SqliteConnection::explain(int code) const
{
    const int cause = m_handle != nullptr && (code == SQLITE_IOERR || code == SQLITE_CANTOPEN) ? exceededLimit(m_handle) : 0;
    if (!m_isOfNode)
        return message::cannotWrite(m_path, message::systemReason(cause != 0 ? cause : code == SQLITE_FULL ? ENOSPC : EIO));
    if (cause == EMFILE || cause == ENFILE)
        return message::tooManyFiles(m_path);
    if (cause != 0)
        return message::full(m_path, message::systemReason(cause));
    switch (code) {
    case SQLITE_BUSY:
    case SQLITE_LOCKED:
        return message::busy(m_path);
    case SQLITE_READONLY:
        return message::readOnlyFile(m_path);
    case SQLITE_CORRUPT:
        return message::damaged(m_path, QCoreApplication::translate("raft::storage", "SQLite reports that it is malformed"));
    case SQLITE_FULL:
        return message::full(m_path, QCoreApplication::translate("raft::storage", "the database or the disk is full"));
    case SQLITE_NOTADB:
        return message::notADisk(m_path, QCoreApplication::translate("raft::storage", "the file is not a database"));
    case SQLITE_IOERR:
        return message::cannotUse(m_path, message::systemReason(EIO));
    case SQLITE_CANTOPEN:
        return message::cannotUse(m_path, QCoreApplication::translate("raft::storage", "SQLite cannot open it"));
    default:
        return message::cannotUse(m_path, QString::fromUtf8(sqlite3_errmsg(m_handle)));
    }
}

} // namespace raft::storage
