// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/notation.h"
#include "raftcore/analysis/position/rows.h"

namespace raft::position {

// If no log has separate terms, "112" is taken for three entries, and otherwise for one. `flipsDigits` asks for the
// other reading.
Result<Reading> readRows(Table table, bool flipsDigits);

Error tooLarge(const Text& what); // adds the limits

} // namespace raft::position
