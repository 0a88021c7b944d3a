// SPDX-License-Identifier: MIT
#pragma once

#include <cstdint>

// In a session, an entry's `acknowledged` is a serial. Outside a session, the stored formats use that field to mark the
// entry. Only these functions know the marks. They take an Entry or a ForwardedEntry.
namespace raft::entrymark {

// The entry is the query of a read, and so has no value.
inline constexpr std::uint64_t query = 1;

// Tells a client's attempts at one serial apart. They count from 0.
constexpr std::uint64_t ofAttempt(std::uint64_t attempt)
{
    return attempt == 0 ? 0 : query + attempt;
}

constexpr bool isQuery(const auto& entry)
{
    return entry.session.isZero() && entry.acknowledged == query;
}

constexpr bool isSameAttempt(const auto& one, const auto& other)
{
    return one.type == other.type && one.client == other.client && one.serial == other.serial
        && one.session == other.session && one.acknowledged == other.acknowledged;
}

} // namespace raft::entrymark
