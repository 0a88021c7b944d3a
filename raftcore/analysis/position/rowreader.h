// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/notation.h"
#include "raftcore/analysis/position/rows.h"

namespace raft::position {

Result<Reading> readRows(Table table, Flip flip);

Error tooLarge(const Text& what); // adds the limits

} // namespace raft::position
