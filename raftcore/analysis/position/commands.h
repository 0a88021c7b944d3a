// SPDX-License-Identifier: MIT
#pragma once

#include <string>
#include <string_view>

// Many exercises give each entry a command beside its term: "1:add", "[1: x←3]", "(1, set x 3)", "1 (add)" or "1 add".
namespace raft::position {

struct WrittenCommand {
    std::string_view text;
    std::size_t length = 0; // from the end of the term; 0 if no command follows it
    bool isApart = false;   // It stands like a remark, after a blank or in parentheses.
};

// `rest` follows a term. `bracket` is the one that is open there, or empty. `isFirst` says that the term's entry is the
// first thing in that bracket. With `takesAnyWord`, nothing but a blank need mark the command.
WrittenCommand commandAfterTerm(std::string_view rest, std::string_view bracket, bool isFirst,
                                bool takesAnyWord);

// "x <- 3", "x←3" and "x=3" are one command, but "set 1 2" and "set 12" are two.
std::string normalizedCommand(std::string command);

} // namespace raft::position
