// SPDX-License-Identifier: MIT
#pragma once

#include <QFile>

#include <array>
#include <filesystem>
#include <optional>

namespace raft::storage {

// Holds the files of an open database, to guard them against other programs.
//
// A connection shows that it is there by two shared locks, on the database and on the index of its write-ahead log. A
// program that finds neither rebuilds that index, and deletes the log when it is done. But SQLite's locks end as soon as
// any part of this process closes one of the two files, say after computing a checksum. So this class holds the same
// locks in a form that lasts.
//
// No lock keeps a script from deleting or replacing the files. SQLite then goes on writing where no restart will look.
//
// Make it once the connection has opened the log. Destroy it before the connection, which then deletes the log itself.
class OpenFiles {
public:
    explicit OpenFiles(const QString& database);

    // Each returns the name of one such file, if there is any.
    std::optional<QString> findUnlinked() const; // Its path leads nowhere, or to another file.
    std::optional<QString> findOverwritten();    // Another program has replaced its bytes.
    bool readIndex(); // False if it was emptied or is an older one. SQLite maps it, and would die of SIGBUS.

    void noteCheckpoint(); // which is the only write to the database itself
    bool flushLog() const; // out of a Mac's drive cache, where SQLite leaves a commit; false with errno

private:
    struct Version { // of the database without its log
        std::filesystem::file_time_type modified;
        std::string disk; // empty if it cannot be read
        std::uint64_t writes = 0;
    };
    struct IndexHeader { // SQLite's WalIndexHdr, up to its checksum
        quint32 version, unused, commits;
        quint16 flags, pageBytes;
        quint32 frames, pages;
        std::array<char, 8> frameChecksum, salt;
    };

    QFile m_database, m_log, m_index;
    Version m_version;
    IndexHeader m_indexHeader{};
};

} // namespace raft::storage
