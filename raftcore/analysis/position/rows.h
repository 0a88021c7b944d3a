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

// Where a text can be read in two ways, this asks for the less usual one.
enum class Flip : std::uint8_t {
    None,
    Header, // A first line that counts up holds indexes if it is above a rule or above named logs. Else it is a log.
    Gaps,       // If spaces align every entry with an index, a gap is a missing entry. Else it means nothing.
    MissingLog, // A node that has facts but no entries has an unknown log, and no empty one.
    Digits,     // "112" is three entries if no log has separate terms. Else it is one.
    RowNumbers, // The first number of a line is an entry, unless several lines begin "Follower 1", "Follower 2".
};

Result<Table> tableOf(const Tokens& meanings, Flip flip);

} // namespace raft::position
