// SPDX-License-Identifier: MIT
#include "raftcore/node/replica/committedlog.h"

#include "raftcore/consensus/assertions.h"
#include "raftcore/node/keyvaluemachine.h"
#include "raftcore/node/replica/entrymarks.h"
#include "raftcore/wire/encoder.h"

#include <algorithm>
#include <cstdlib>

namespace raft {

namespace {

constexpr std::uint64_t bytesBesideValue =
    8; // about the most that an archive needs for its index, term and length

} // namespace

// The Lab marks no queries, so that its recordings keep their events.
template <class AnyEntry>
bool CommittedLog::isAppended(const AnyEntry& entry) const
{
    if (entry.type != EntryType::Command)
        return false;
    if (m_mode == Mode::Lab)
        return !entry.data.starts_with("get ") || !KeyValueMachine::isCommand(entry.data);
    return !entry.client.starts_with(adminClientPrefix) && !entrymark::isQuery(entry);
}

bool CommittedLog::isValue(const ForwardedEntry& entry) const
{
    return isAppended(entry);
}

bool CommittedLog::wouldKeep(const ForwardedEntry& entry) const
{
    return keepsValues() && isAppended(entry);
}

void CommittedLog::checkInvariants()
{
    RAFT_ASSERT(!m_stored.isPlain || m_mode == Mode::Plain);
    RAFT_ASSERT(!m_stored.completeFrom.isZero() && m_stored.completeFrom <= archiveEnd().next());
    RAFT_ASSERT(m_stored.trim.upTo <= archiveEnd());
    RAFT_ASSERT(m_stored.trim.upTo <= m_trim.upTo);
    RAFT_ASSERT(!m_trim.upTo.isZero() || m_trim.term.isZero());
    // With a state machine of the user's, only an archive from a store can hold values.
    RAFT_ASSERT(m_mode != Mode::OwnMachine || m_archive.bytes() > 0 || m_keptBytes == 0);
    RAFT_ASSERT(m_skipped.empty() || m_skipped.begin()->second <= m_skipped.begin()->first);
}

// ---------------------------------------------------------------- applying

ApplyResult CommittedLog::execute(const Log& log, Index index, const Entry& entry, StateMachine& machine)
{
    RAFT_ASSERT(index > archiveEnd() && index > m_trim.upTo);
    if (isAppended(entry)) {
        m_keptBytes += keepsValues() ? entry.data.size() + bytesBesideValue : 0;
        if (m_mode == Mode::OwnMachine && !m_seen.otherValues)
            m_seen.otherValues = !KeyValueMachine::isCommand(entry.data);
        if (m_mode == Mode::Plain)
            return {};
    } else if (isAdminEntry(entry) && entry.data.starts_with(trimOrder)) {
        if (const Index upTo(std::strtoull(&entry.data[trimOrder.size()], nullptr, 10)); upTo < index)
            trim(log, upTo);
    } else if (isAdminEntry(entry) && entry.data == plainLogOrder) {
        m_seen.plainLogOrder = true;
        m_seen.agreedPlainLogOrder = m_seen.agreedPlainLogOrder || entry.client.ends_with(agreedMark);
        if (machine.hash() == 0) // One member with a wrong option must not turn off a store that is in use.
            becomePlain();
    }
    return machine.applyAt(index, entry);
}

void CommittedLog::becomePlain()
{
    if (m_mode == Mode::Store)
        m_mode = Mode::Plain;
}

void CommittedLog::skip(Index index)
{
    if (const auto run = m_skipped.lower_bound(index); run != m_skipped.end() && run->second <= index)
        return;
    const auto before = m_skipped.extract(index.previous());
    m_skipped.emplace(index, before ? before.mapped() : index);
}

void CommittedLog::trim(const Log& log, Index upTo)
{
    if (upTo <= m_trim.upTo)
        return;
    const std::uint64_t bytes = countBytes(log, m_trim.upTo.next(), upTo);
    RAFT_ASSERT(bytes <= m_keptBytes);
    m_keptBytes -= bytes;
    m_trim = {upTo, termAt(log, upTo).value_or(Term())};
    checkInvariants();
}

std::uint64_t CommittedLog::countBytes(const Log& log, Index from, Index to) const
{
    std::uint64_t bytes = 0;
    forEachKept(log, from, to, [&bytes](const Item& item) {
        bytes += item.value ? item.value->size() + bytesBesideValue : 0;
        return true;
    });
    return bytes;
}

// ---------------------------------------------------------------- walking

CommittedLog::Item CommittedLog::itemAt(const Log& log, Index index) const
{
    const Entry& entry = *log.at(index);
    const auto run = m_skipped.lower_bound(index);
    if (!isAppended(entry) || (run != m_skipped.end() && run->second <= index))
        return {index, entry.term, std::nullopt};
    return {index, entry.term, entry.data};
}

Log copyForThread(const Log& log, Index after, Index last, Term baseTerm)
{
    Log copy(after, baseTerm);
    for (Index index = after.next(); index <= last; index = index.next())
        copy.append(log.at(index));
    return copy;
}

// All that this node still has.
bool CommittedLog::forEach(const Log& log, Index from, Index to, const LogArchive::Visit& visit) const
{
    bool goesOn = m_archive.forEach(from, std::min(to, log.baseIndex()), visit);
    for (Index index = std::max(from, log.firstIndex()); goesOn && index <= std::min(to, log.lastIndex());
         index = index.next())
        goesOn = visit(itemAt(log, index));
    return goesOn;
}

// What the next archive holds.
bool CommittedLog::forEachKept(const Log& log, Index from, Index to, const LogArchive::Visit& visit) const
{
    bool goesOn = m_archive.forEach(from, to, visit);
    for (Index index = std::max({from, archiveEnd().next(), log.firstIndex()});
         goesOn && keepsValues() && index <= std::min(to, log.lastIndex()); index = index.next())
        goesOn = visit(itemAt(log, index));
    return goesOn;
}

// ---------------------------------------------------------------- reading

Index CommittedLog::firstIndex(const Log& log) const
{
    const bool hasArchive = m_stored.completeFrom <= archiveEnd();
    return std::max(trimmed().next(),
                    hasArchive ? std::min(m_stored.completeFrom, log.firstIndex()) : log.firstIndex());
}

std::optional<Index> CommittedLog::firstKept(const Log& log) const
{
    std::optional<Index> first;
    m_archive.forEach(firstIndex(log), archiveEnd(), [&first](const Item& item) {
        first = item.value ? std::optional(item.index) : std::nullopt;
        return !first;
    });
    return first;
}

// Before firstIndex(), a gap may hide a value that an earlier release has discarded.
bool CommittedLog::canRead(const Log& log, Index from, Index to) const
{
    if (from >= firstIndex(log))
        return true;
    if (from <= trimmed())
        return false;
    std::uint64_t count = 0;
    forEach(log, from, to, [&count](const Item&) {
        ++count;
        return true;
    });
    return from + count > to;
}

RequestAccepted CommittedLog::read(const Log& log, Index from, Index to, const Limit& limit) const
{
    RequestAccepted read;
    std::size_t encodedBytes = 0, valueBytes = 0;
    const bool isWhole = forEach(log, from, to, [&](const Item& item) {
        valueBytes += item.value.value_or("").size();
        const bool isFirst = read.entries.empty();
        if (!isFirst && (valueBytes > limit.valueBytes || read.entries.size() >= limit.entries))
            return false;
        if (!isFirst && limit.endsAtGap && item.index != read.indexes.back().next())
            return false;
        EntryPtr entry = log.contains(item.index) ? log.at(item.index) : nullptr;
        if (!entry || (!item.value && entry->type == EntryType::Command && !isAdminEntry(*entry))) {
            entry = std::make_shared<const Entry>(Entry{item.term,
                                                        item.value ? EntryType::Command : EntryType::NoOp,
                                                        {},
                                                        0,
                                                        0,
                                                        Index(),
                                                        0,
                                                        std::string(item.value.value_or(""))});
        }
        encodedBytes += limit.encodedBytes != SIZE_MAX ? wire::encodedSize(*entry) : 0;
        if (!isFirst && encodedBytes > limit.encodedBytes)
            return false;
        read.entries.push_back(std::move(entry));
        read.indexes.push_back(item.index);
        return true;
    });
    read.lastIndex = read.entries.empty() || (isWhole && !limit.endsAtGap) ? to : read.indexes.back();
    return read;
}

std::function<RequestAccepted()> CommittedLog::readLater(const Log& log, Index from, Index to) const
{
    Log tail = copyForThread(log, std::max(from.previous(), log.baseIndex()), std::min(to, log.lastIndex()));
    return [copy = *this, tail = std::move(tail), from, to] { return copy.read(tail, from, to, {}); };
}

std::optional<Term> CommittedLog::termAt(const Log& log, Index index) const
{
    std::optional<Term> term = log.termAt(index);
    if (!term && index == m_trim.upTo && index.isZero() == m_trim.term.isZero())
        return m_trim.term;
    m_archive.forEach(index, index, [&term](const Item& item) {
        term = item.term;
        return false;
    });
    return term;
}

CommittedLog::Condition CommittedLog::check(const Log& log, Index last, const AppendRequest& append) const
{
    const Index previous = append.prevLogIndex.value_or(last);
    const std::optional<Term> term = termAt(log, previous);
    if (previous > last || previous < m_trim.upTo
        || (append.prevLogTerm && term && term != append.prevLogTerm))
        return Condition::Fails;
    std::uint64_t seen = 0;
    const auto hasNoValue = [&seen](const Item& item) {
        ++seen;
        return !item.value;
    };
    if (!forEach(log, previous.next(), last, hasNoValue))
        return Condition::Fails;
    return seen == distance(previous, last) && (term || !append.prevLogTerm) ? Condition::Holds
                                                                             : Condition::Compacted;
}

} // namespace raft
