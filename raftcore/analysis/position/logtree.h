// SPDX-License-Identifier: MIT
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace raft::position {

using Terms = std::vector<std::uint64_t>; // of a log's entries, from index 1

// An entry, and by the Log Matching Property also the whole log that ends with it. The default is the empty log.
// Of two logs, the greater one is more up-to-date (§5.4.1).
struct EntryId {
    std::uint64_t term = 0, index = 0;
    friend auto operator<=>(const EntryId&, const EntryId&) = default;
};

EntryId lastOf(const Terms& log);

// The logs of a cluster share their beginnings, so together they form a tree. A term has one leader, which appends
// to one log. It is therefore enough to know, for each term, which entry comes before its first one.
class LogTree {
public:
    // False if the term is already known to begin elsewhere.
    bool addTerm(std::uint64_t term, EntryId before);
    EntryId add(const Terms& log); // It must fit the tree.

    [[nodiscard]] bool knows(std::uint64_t term) const { return term == 0 || m_before.contains(term); }
    [[nodiscard]] EntryId before(std::uint64_t term) const;
    [[nodiscard]] EntryId prefix(EntryId log, std::uint64_t length) const;
    [[nodiscard]] EntryId commonPrefix(EntryId one, EntryId other) const;
    [[nodiscard]] bool has(EntryId log, EntryId entry) const { return commonPrefix(log, entry) == entry; }
    // The follower's log when it has taken the leader's first conflicting entry. None if the two do not conflict.
    [[nodiscard]] std::optional<EntryId> overwritten(EntryId follower, EntryId leader) const;
    [[nodiscard]] Terms termsOf(EntryId log) const;

private:
    std::map<std::uint64_t, EntryId> m_before;
};

} // namespace raft::position
