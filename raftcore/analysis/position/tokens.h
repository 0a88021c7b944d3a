// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

// Pasted logs are read in four stages: characters become tokens (here), words get their meanings (meanings.h), the
// tokens are divided among the nodes (rows.h), and each row becomes a node (rowreader.h). No stage drops a word or a number.
namespace raft::position {

struct Token {
    enum class Kind : std::uint8_t {
        Number, // also with a T before it
        Word,
        Empty,
        Unknown,
        Space, // or a quotation mark; it makes no token
        Colon,
        Comma,
        Open,
        Close,
        Break, // between two logs
        Rule,  // the line under a table's header
        // Words become one of these:
        Pair, // of an index and a term
        Name,
        Leader,
        Follower,
        Down,
        Up,
        Term,
        Vote,
        NextIndex,
        Index,   // the heading of a row or column of indexes
        Heading, // "node" or "log"
    };
    Kind kind = Kind::Word;
    std::string text; // as written; empty for a blank cell
    std::uint64_t value = 0;
    // A pair's term and index. It has a second way to be read unless it says which number is which.
    std::vector<std::pair<std::uint64_t, std::uint64_t>> ways{};
    std::string candidate{}; // of a vote
    std::string command{};   // of an entry

    bool followsSpace = false;
    char32_t separator = 0;           // the comma, bar or semicolon before it
    std::size_t line = 0;             // counts the line breaks before it
    std::size_t cell = 0, column = 0; // in its line
    std::size_t group = 0;            // numbers the innermost brackets around it
    bool isInList = false;            // Those brackets are square.

    template <class... Kinds>
    [[nodiscard]] bool is(Kinds... kinds) const
    {
        return ((kind == kinds) || ...);
    }
    [[nodiscard]] bool isEntry() const { return is(Kind::Number, Kind::Pair, Kind::Empty, Kind::Unknown); }
    [[nodiscard]] bool isAnyOf(
        std::initializer_list<std::string_view> words) const; // in any case, and with - or _
    [[nodiscard]] bool hasTermPrefix() const;                 // "T1"
    [[nodiscard]] std::optional<Kind> state() const; // Leader, Follower, Down or Up, if the word says so
    // What the names of one series share: "s" for "S1", "node" for "Node 2", and "" for "a". None for any other word.
    [[nodiscard]] std::optional<std::string> stem() const;
};
using Tokens = std::vector<Token>;
using TokenKind = Token::Kind;

// Which words after a term are read as its command: none, those as in "1:add" or "1 (add)", or also "1 add".
enum class Commands : std::uint8_t { None, Marked, AnyWord };
Tokens tokensOf(std::string_view text, Commands commands = Commands::None);
Token merged(TokenKind kind,
             std::span<const Token> parts); // with the place of the first and the value of the last
Error refusalOf(const Token& token);        // says that it has no meaning where it stands

} // namespace raft::position
