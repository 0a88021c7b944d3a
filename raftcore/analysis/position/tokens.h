// SPDX-License-Identifier: MIT
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

// Splits pasted text into rows of words and numbers, whatever separates them. notation.h gives them their meaning.
namespace raft::position {

struct Token {
    enum class Kind : std::uint8_t { Number, Word, Empty, Unknown, Colon, Comma, Open, Close, Break, Space };
    Kind kind = Kind::Word;
    std::string text;
    bool isInBrackets = false;

    [[nodiscard]] bool isAnyOf(std::initializer_list<std::string_view> words) const;
    [[nodiscard]] bool saysDown() const { return isAnyOf({"down", "crashed", "dead"}); }
    [[nodiscard]] bool saysTerm() const { return isAnyOf({"term", "currentterm"}); }
    [[nodiscard]] bool saysVote() const { return isAnyOf({"vote", "voted", "votedfor", "for"}); }
    [[nodiscard]] bool isShortName() const; // "S1", "node2", "a"
    [[nodiscard]] std::string stem() const; // of those: "s", "node", and nothing
    [[nodiscard]] std::uint64_t value() const;
};
using Tokens = std::vector<Token>;
using TokenKind = Token::Kind;

// One for each log or title. None is empty, or has a comma, a closing bracket, a break or a space.
std::vector<Tokens> rowsOfText(std::string_view text);

} // namespace raft::position
