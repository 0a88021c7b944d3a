// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/storage/databasewriter.h"

namespace raft::storage {

// Does a file's long writes in short transactions, so that new entries never wait for more than one of them. It writes
// a snapshot's data before the snapshot takes effect, and deletes the old snapshot and compacted entries afterwards.
//
// Meanwhile the file holds leftovers: rows that belong neither to its snapshot nor to its log. It then has format 3,
// and `meta` says which parts are the snapshot's. Whatever writes must be called within a transaction.
class SlicedWriter {
public:
    SlicedWriter(const SqliteConnection& connection, DatabaseWriter& writer, bool hasLeftovers);

    void stage(SnapshotPtr snapshot);
    bool isStaging() const { return m_staged && m_stagedBytes < m_staged->data.size(); }
    bool hasSlices() const { return isStaging() || !m_isSwept; }
    Result<Ok> writeSlice(Index firstIndex,
                          std::size_t entryBytes); // `entryBytes` were written since the last slice

    Result<Ok> setSnapshot(const Snapshot& snapshot); // short if it was staged
    Result<Ok> dropBefore(Index first);               // leaves the rest to later slices

private:
    Result<std::uint64_t> number(const std::string& query) const;
    Result<Ok> allowLeftovers();
    Result<Ok> setParts(std::uint64_t first, std::uint64_t end);
    Result<Ok> stagePart(std::size_t bytes);
    Result<bool> dropSomeBefore(Index first); // true: none is left
    Result<Ok> sweep(Index firstIndex);

    const SqliteConnection& m_connection;
    DatabaseWriter& m_writer;
    bool m_hasLeftovers;
    bool m_isSwept;
    SnapshotPtr m_staged;
    std::size_t m_stagedBytes = 0;
    std::uint64_t m_stagedFirst = 0, m_stagedEnd = 0; // its parts so far
};

} // namespace raft::storage
