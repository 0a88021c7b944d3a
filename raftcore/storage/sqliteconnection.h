// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <QString>
#include <QVariant>

struct sqlite3;

namespace raft::storage {

// One connection to one SQLite file, with SQLite's errors in words. It lives and dies
// on one thread; every Statement made from it must be gone before it.
class SqliteConnection {
public:
    // Alone: it reads the database without its write-ahead log, and neither makes nor locks any file.
    enum class Access { ReadOnly, ReadWrite, Alone };
    static constexpr int patienceMs = 2'000; // for the locks of others

    explicit SqliteConnection(QString path, bool isOfNode = true); // Only errors of a node's file advise a restart.
    ~SqliteConnection();
    Q_DISABLE_COPY_MOVE(SqliteConnection)

    Result<Ok> open(Access access);
    bool isOpen() const { return m_handle != nullptr; }
    void close();

    const QString& path() const { return m_path; }
    sqlite3* handle() const { return m_handle; }
    Result<Ok> execute(const QString& sql) const;
    Result<QVariant> value(const QString& sql) const; // of the first column of the first row
    Error explain(int code) const;

private:
    QString m_path;
    bool m_isOfNode;
    sqlite3* m_handle = nullptr;
};

} // namespace raft::storage
