// SPDX-License-Identifier: MIT
#pragma once

#include <string_view>

// The values of Witnessed::what in a key-value lab. docs/reference/trace-format.md says which members each one has.
namespace raft::trace::witness {

// A clerk's call begins, and ends.
constexpr std::string_view clerkGet = "get", clerkPut = "put", clerkAppend = "append",
                           clerkReturn = "returns";
// A server's handler returns, and does not send the clerk elsewhere.
constexpr std::string_view answer = "answers";
// The last reply of a server that did send the clerk elsewhere. It is reported only when a clerk has waited for long.
constexpr std::string_view turnsAway = "turns-away";

constexpr bool isOfClerk(std::string_view what)
{
    return what == clerkGet || what == clerkPut || what == clerkAppend || what == clerkReturn;
}

} // namespace raft::trace::witness
