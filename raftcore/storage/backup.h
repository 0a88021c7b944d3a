// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/storage/databasereader.h"

// Copies of a node's database: making one, and reading one back.
namespace raft::storage {

using EditNotes = std::function<std::string(const std::string&)>;

// Copies a node's database, which may be in use, into the new file `to`, and returns the index of its last entry. The
// copy is checked as at a start, and needs no other file. It is marked as a replacement, so a node recovers on it.
Result<Index> backUp(const QString& database, const QString& to, const EditNotes& editNotes);

// Whether `database` is a copy that lies beside the write-ahead log of the database that it has replaced. SQLite does
// not notice that, and shows a mixture of the two, which is `together`. `isRestored`: the operator calls it a copy.
bool hasForeignWal(const QString& database, const Result<Inspected>& together, bool isRestored);

// Reads `from`, a backup or a stopped node's database, and makes the database `to` of what `convert` makes of it.
// No file of the source changes, and `to` is made whole or not at all.
// Unless `acceptsLoss`, a node's database must show that it lacks no write, and `convert` is asked to check that too.
using Convert = std::function<Result<Inspected>(const Inspected&, bool mustBeWhole)>;
Result<Ok> restore(const QString& from, const QString& to, bool acceptsLoss, const Convert& convert);

} // namespace raft::storage
