// SPDX-License-Identifier: MIT
#include "tests/raftcore/node/simulation/plainlist.h"

#include <algorithm>
#include <ranges>

namespace raft::simulation {

namespace {

std::string entryNamed(Index index)
{
    return "entry " + std::to_string(index.value());
}

} // namespace

std::optional<Term> PlainList::termAt(Index index) const
{
    const auto slot = m_slots.find(index);
    return slot == m_slots.end() || slot->second.term.isZero() ? std::nullopt
                                                               : std::optional(slot->second.term);
}

void PlainList::see(Index index, const Entry& entry, bool isTermSure)
{
    const bool hasValue = entry.type == EntryType::Command && !isAdminEntry(entry);
    const Slot seen{isTermSure ? entry.term : Term(), hasValue ? std::optional(entry.data) : std::nullopt};
    const Slot& first = m_slots.try_emplace(index, seen).first->second;
    if (first.value != seen.value || (isTermSure && termAt(index).value_or(seen.term) != seen.term))
        m_fail("two answers differ in " + entryNamed(index));
    if (hasValue && entry.data.starts_with("get "))
        m_fail("a reader sees the query of a read in " + entryNamed(index));
    if (hasValue && entry.data.starts_with("note ")
        && m_notes.try_emplace(entry.data, index).first->second != index)
        m_fail("a reader sees a note again in " + entryNamed(index));
    m_end = std::max(m_end, index);
}

void PlainList::seeEnd(std::string_view answer, Index end, Index known)
{
    if (end < known)
        m_fail(std::string(answer) + " does not know of " + entryNamed(known));
    m_end = std::max(m_end, end);
}

void PlainList::appended(const AppendRequest& append, Index known, const Answer& answer)
{
    if (const auto* accepted = std::get_if<RequestAccepted>(&answer)) {
        Index index(accepted->lastIndex.value() - append.entries.size());
        if (append.prevLogIndex > index)
            m_fail("a batch stands before the entry that it should follow");
        else if (append.prevLogIndex)
            m_withoutValue.push_back({*append.prevLogIndex, index});
        if (!std::ranges::equal(accepted->entries, append.entries, {}, &Entry::data))
            return m_fail("an append is answered with other entries");
        // A node may no longer know the term of a repeated batch, but it must not name a wrong one.
        const bool mayBeGone = !append.session.isZero() && (m_keeps == Keeps::Nothing || index < m_trimmed);
        for (const EntryPtr& entry : accepted->entries)
            see(index = index.next(), *entry, !mayBeGone || !entry->term.isZero());
    } else if (const auto* moved = std::get_if<why::LogMoved>(&std::get<RequestRejected>(answer).reason)) {
        seeEnd("log-moved", moved->lastIndex, known);
        if (append.prevLogIndex >= m_trimmed && append.prevLogIndex <= moved->lastIndex)
            m_withValue.push_back({*append.prevLogIndex, moved->lastIndex});
    }
}

void PlainList::neverAppended(const AppendRequest& append)
{
    m_refused.insert(append.entries.begin(), append.entries.end());
}

void PlainList::read(const RangeRequest& range, Index known, const Answer& answer)
{
    const auto seeAbsent = [this](Index after, Index last) {
        if (std::max(after, m_trimmed) < last)
            m_absent.push_back({std::max(after, m_trimmed), last});
    };
    if (const auto* rejected = std::get_if<RequestRejected>(&answer)) {
        constexpr std::string_view begins = "the log begins at index ";
        if (const auto* beyond = std::get_if<why::NotCommitted>(&rejected->reason)) {
            seeEnd("not-committed", beyond->commitIndex, known);
            if ((range.stopsAtEnd ? range.from.previous() : range.to) <= beyond->commitIndex)
                m_fail("a committed range is refused");
        } else if (const auto* bad = std::get_if<why::BadRequest>(&rejected->reason);
                   bad != nullptr && bad->detail.starts_with(begins)) {
            seeAbsent(Index(), Index(std::stoull(bad->detail.substr(begins.size())) - 1));
        }
        return;
    }
    const auto& accepted = std::get<RequestAccepted>(answer);
    Index last = range.from.previous();
    for (std::size_t k = 0; k < accepted.entries.size(); ++k) {
        const Index index = accepted.indexes.at(k);
        if (index <= last || index > accepted.lastIndex)
            return m_fail("a range is out of order at " + entryNamed(index));
        seeAbsent(std::exchange(last, index), index.previous());
        see(index, *accepted.entries[k], true);
    }
    seeAbsent(last, accepted.lastIndex);
    if (range.stopsAtEnd && accepted.lastIndex < range.to)
        seeEnd("a read to the end", accepted.lastIndex, known);
    else if (accepted.lastIndex != range.to)
        m_fail("a range has another end than was asked for");
}

void PlainList::judge()
{
    const auto within = [this](const Span& span) {
        return std::ranges::subrange(m_slots.upper_bound(span.after), m_slots.upper_bound(span.last));
    };
    const auto hasValue = [](const auto& slot) { return slot.second.value.has_value(); };
    for (const Span& span : m_absent) {
        if (m_keeps != Keeps::Nothing && std::ranges::any_of(within(span), hasValue))
            m_fail("a value is gone after " + entryNamed(span.after));
    }
    for (const Span& span : m_withoutValue) {
        if (std::ranges::any_of(within(span), hasValue))
            m_fail("a condition held although a value follows " + entryNamed(span.after));
    }
    // With a state machine, a snapshot may have replaced the entries that a condition is about.
    for (const Span& span : m_withValue) {
        const bool isKnown =
            span.after + static_cast<std::uint64_t>(std::ranges::distance(within(span))) == span.last;
        if (m_keeps != Keeps::Nothing && isKnown && std::ranges::none_of(within(span), hasValue))
            m_fail("log-moved, although no value follows " + entryNamed(span.after));
    }
    for (const std::string& note : m_refused) {
        if (m_notes.contains(note))
            m_fail("a refused note is in " + entryNamed(m_notes.at(note)));
    }
}

} // namespace raft::simulation
