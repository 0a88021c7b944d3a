// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/storage/databasereader.h"
#include "raftcore/storage/disk.h"

// Copies of a node's database: making one, and reading one back.
namespace raft::storage {

// Writes a database that needs no other file into the new file `to`. It is marked as a replacement, so a node recovers
// on it.
Result<Ok> backUp(const QString& to, const Identity& owner, const Contents& contents);

// What a new file with this snapshot and log says about them.
schema::State stateOf(const Restored& restored);

// Whether `database` is a copy that lies beside the write-ahead log of the database that it has replaced. SQLite does
// not notice that, and shows a mixture of the two, which is `together`. `isRestored`: the operator calls it a copy.
bool hasForeignWal(const QString& database, const Result<Inspected>& together, bool isRestored);

// Reads `from`, a backup or a stopped node's database, and makes the database `to` of what `convert` makes of it.
// No file of the source changes, and `to` is made whole or not at all.
// Unless `acceptsLoss`, a node's database must show that it lacks no write, and `convert` is asked to check that too.
using Convert = std::function<Result<Inspected>(const Inspected&, bool mustBeWhole)>;
Result<Ok> restore(const QString& from, const QString& to, bool acceptsLoss, const Convert& convert);

} // namespace raft::storage
