// SPDX-License-Identifier: MIT
#include "raftcore/consensus/entry.h"

#include "raftcore/consensus/wordtable.h"

#include <algorithm>

namespace raft {

namespace {

constexpr std::array<std::string_view, 4> typeNames{"command", "noop", "configuration", "session"};

} // namespace

std::string_view toString(EntryType type)
{
    return nameOf(typeNames, type);
}

std::optional<EntryType> entryTypeFromString(std::string_view text)
{
    return valueOf<EntryType>(typeNames, text);
}

bool sameEntries(const Entries& a, const Entries& b)
{
    return std::equal(a.begin(), a.end(), b.begin(), b.end(),
                      [](const EntryPtr& x, const EntryPtr& y) { return x == y || (x && y && *x == *y); });
}

} // namespace raft
