// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/tokens.h"

namespace raft::position {

// What is written about one node.
struct Row {
    Tokens facts; // its name, role, term and so on, each at most once
    Tokens entries;
    bool hasColon = false;                                 // before its entries
    [[nodiscard]] const Token* find(TokenKind kind) const; // among the facts
};

struct Table {
    std::vector<Row> rows;
    std::uint64_t firstIndex = 1;
};

// A first line that only counts up is taken for indexes if it stands above a rule or above named logs, and otherwise
// for a log. `flipsHeader` asks for the other reading.
Result<Table> tableOf(const Tokens& meanings, bool flipsHeader);

} // namespace raft::position
