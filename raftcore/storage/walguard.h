// SPDX-License-Identifier: MIT
#pragma once

#include <QFile>

namespace raft::storage {

// Keeps other programs from taking an open database for an abandoned one.
//
// A connection shows that it is there by two shared locks, on the database and on the index of its write-ahead log. A
// program that finds neither rebuilds that index, and deletes the log when it is done. But SQLite's locks end as soon as
// any part of this process closes one of the two files, say after computing a checksum. So the guard holds the same locks
// in a form that lasts.
//
// Make it once the connection has opened the log. Destroy it before the connection, which then deletes the log itself.
class WalGuard {
public:
    explicit WalGuard(const QString& database);

private:
    QFile m_database, m_index;
};

} // namespace raft::storage
