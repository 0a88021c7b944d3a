// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/tokens.h"

namespace raft::position {

// Gives each word its meaning, or refuses the first one that has none. Of the brackets, only those that open a list
// of entries remain. With `readsPairs`, "(1, 2)", "1:2" and the like each become one entry.
Result<Tokens> withMeanings(const Tokens& tokens, bool readsPairs);

} // namespace raft::position
