// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/storage/schema.h"
#include "raftcore/storage/statement.h"

#include <span>

namespace raft::storage {

// The prepared statements of a connection that writes. Must be gone before the connection is closed.
class DatabaseWriter {
public:
    explicit DatabaseWriter(const SqliteConnection& connection);

    Result<Ok> begin();
    Result<Ok> commit();
    void rollBack();
    Result<Ok> truncateFrom(Index from);
    Result<Ok> dropBefore(Index first);
    Result<Ok> insert(Index index, const Entry& entry);
    Result<Ok> insert(Index first, std::span<const EntryPtr> entries);
    Result<Ok> setSnapshot(const Snapshot& snapshot); // in place of the one that is there
    Result<Ok> setSnapshotRow(const Snapshot& snapshot); // without its data
    Result<Ok> insertPart(std::uint64_t part, std::string_view data);
    Result<Ok> setFormat(int format);
    Result<Ok> setNotes(const std::string& notes);
    Result<Ok> setState(const schema::State& state);
    Result<Ok> setMeta(const schema::Meta& meta);
    Result<Ok> makeTables(); // of a log, a state and a snapshot: empty ones, in place of those of an older format

private:
    const SqliteConnection& m_connection;
    Statement m_begin, m_commit, m_truncate, m_drop, m_insert, m_insertMany, m_setState;
};

// Makes a node's file, with tables and identity, at `path`: all of it or nothing, even if power fails meanwhile.
// `fill` may add to the log before the state is written and changes the state to match.
using FillDatabase = std::function<Result<Ok>(DatabaseWriter&, schema::State&)>;
// A copy is private, and fails if `path` exists. SQLite makes no other file beside it until a node starts on it.
enum class NewFile { Shared, Private, Copy };
Result<Ok> makeDatabase(const QString& path, const schema::Meta& meta, const FillDatabase& fill = {}, NewFile kind = NewFile::Shared);

} // namespace raft::storage
