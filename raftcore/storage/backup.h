// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"
#include "raftcore/consensus/types.h"

#include <QString>

namespace raft::storage {

// Copies a node's database, which may be in use, into the new file `to`, and returns the index of its last entry. The
// copy is checked as at a start, and needs no other file. It is marked as a replacement, so a node recovers on it.
Result<Index> backUp(const QString& database, const QString& to);

} // namespace raft::storage
