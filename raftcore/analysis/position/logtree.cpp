// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/logtree.h"

#include <algorithm>
#include <cassert>

namespace raft::position {

EntryId lastOf(const Terms& log)
{
    return {log.empty() ? 0 : log.back(), log.size()};
}

bool LogTree::addTerm(std::uint64_t term, EntryId before)
{
    assert(before.term < term);
    return m_before.emplace(term, before).first->second == before;
}

EntryId LogTree::add(const Terms& log)
{
    EntryId last;
    for (const std::uint64_t term : log) {
        [[maybe_unused]] const bool fits = term == last.term || addTerm(term, last);
        assert(fits);
        last = {term, last.index + 1};
    }
    return last;
}

EntryId LogTree::before(std::uint64_t term) const
{
    const auto found = m_before.find(term);
    return found == m_before.end() ? EntryId() : found->second;
}

EntryId LogTree::prefix(EntryId log, std::uint64_t length) const
{
    assert(length <= log.index);
    while (log.term != 0 && before(log.term).index >= length)
        log = before(log.term);
    return {log.term, length};
}

EntryId LogTree::commonPrefix(EntryId one, EntryId other) const
{
    while (one.term != other.term) {
        EntryId& later = one.term > other.term ? one : other;
        later = before(later.term);
    }
    return std::min(one, other);
}

std::optional<EntryId> LogTree::overwritten(EntryId follower, EntryId leader) const
{
    const EntryId common = commonPrefix(follower, leader);
    if (common == follower || common == leader)
        return std::nullopt;
    return prefix(leader, common.index + 1);
}

Terms LogTree::termsOf(EntryId log) const
{
    Terms terms(static_cast<std::size_t>(log.index));
    for (; log.term != 0; log = before(log.term))
        std::fill_n(terms.begin(), log.index, log.term);
    return terms;
}

} // namespace raft::position
