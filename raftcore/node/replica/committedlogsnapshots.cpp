// SPDX-License-Identifier: MIT
// How kept entries get into a snapshot, and out of it again.
#include "raftcore/consensus/assertions.h"
#include "raftcore/node/replica/committedlog.h"
#include "raftcore/wire/bytes.h"

#include <algorithm>
#include <cstdlib>
#include <set>

namespace raft {

// ---------------------------------------------------------------- when

// Each snapshot writes the whole archive. If the log must grow by a share of the archive in between, all snapshots
// together write a fixed multiple of the log. A larger share would keep more entries in Raft's log, where they take more memory.
std::uint64_t CommittedLog::bytesBetweenSnapshots() const
{
    return m_archive.bytes() / 2;
}

// ---------------------------------------------------------------- writing

void CommittedLog::Head::appendTo(std::string& out) const
{
    for (const std::uint64_t number :
         {std::uint64_t{isPlain ? 1U : 0U}, completeFrom.value(), trim.upTo.value(), trim.term.value()})
        bytes::putNumber(out, number);
}

AppendArchive CommittedLog::encodeLater(const Log& log, Index upTo, std::uint64_t shift) const
{
    if (m_keptBytes == 0 && m_mode != Mode::Plain && m_trim.upTo.isZero())
        return {};
    Log tail = copyForThread(log, archiveEnd(), upTo);
    return [copy = *this, tail = std::move(tail), shift](std::string& out) { copy.encode(tail, shift, out); };
}

void CommittedLog::encode(const Log& tail, std::uint64_t shift, std::string& out) const
{
    // Reading begins after the last command that is discarded before the first kept value.
    const Index end = tail.lastIndex();
    Index begin = std::max(m_trim.upTo.next(), m_stored.completeFrom), next = begin;
    const bool hasNoValue = forEachKept(tail, begin, end, [&](const Item& item) {
        if (std::exchange(next, item.index.next()) != item.index)
            begin = item.index;
        return !item.value;
    });
    if (hasNoValue && next <= end)
        begin = end.next();

    const auto termOf = [shift](Term term) { return shift == 0 ? term : Term(1); };
    Head head{m_mode == Mode::Plain, begin + shift};
    if (!m_trim.upTo.isZero())
        head.trim = {m_trim.upTo + shift, termOf(m_trim.term)};
    head.appendTo(out);
    out.reserve(out.size() + static_cast<std::size_t>(m_keptBytes + m_keptBytes / 16));
    LogArchive::Writer writer(out);
    forEachKept(tail, m_trim.upTo.next(), end, [&](const Item& item) {
        if (item.index < m_stored.completeFrom || item.index >= begin)
            writer.add({item.index + shift, termOf(item.term), item.value});
        return true;
    });
    writer.flush();
}

// ---------------------------------------------------------------- reading

bool CommittedLog::open(SnapshotPtr snapshot)
{
    Head head{false, snapshot->index.next()};
    std::string_view rest = archiveOf(snapshot->data);
    if (!rest.empty()) {
        const auto take = [&rest] { return bytes::takeNumber(rest).value_or(UINT64_MAX); };
        const std::uint64_t flags = take();
        head = {flags == 1, Index(take()), {Index(take()), Term(take())}};
        if (flags > 1 || head.completeFrom.isZero() || head.completeFrom > snapshot->index.next()
            || head.trim.upTo > snapshot->index || head.trim.term > snapshot->term)
            return false;
    }
    std::optional<LogArchive> archive = LogArchive::open(rest, snapshot->index);
    if (!archive)
        return false;
    m_snapshot = std::move(snapshot);
    m_stored = head;
    m_archive = std::move(*archive);
    return true;
}

void CommittedLog::snapshotTaken(const Log& log, SnapshotPtr snapshot)
{
    RAFT_ASSERT(snapshot->index > archiveEnd());
    const bool isReadable = open(std::move(snapshot));
    RAFT_ASSERT(isReadable);
    m_skipped.erase(m_skipped.begin(), m_skipped.lower_bound(log.firstIndex()));
    checkInvariants();
}

bool CommittedLog::restore(SnapshotPtr snapshot)
{
    if (!open(std::move(snapshot)) || (m_stored.isPlain && m_mode == Mode::OwnMachine))
        return false;
    if (m_stored.isPlain)
        m_mode = Mode::Plain;
    if (m_stored.trim.upTo > m_trim.upTo)
        m_trim = m_stored.trim;
    m_keptBytes = countBytes(Log(), m_trim.upTo.next(), archiveEnd());
    checkInvariants();
    return true;
}

bool CommittedLog::wouldLoseBy(SnapshotPtr snapshot, Index applied) const
{
    CommittedLog next(m_mode);
    if (!keepsValues() || !next.open(std::move(snapshot)))
        return false; // restore() reports a malformed one.
    const Head& head = next.m_stored;
    const Index needsAfter = std::max({applied, m_trim.upTo, head.trim.upTo});
    if (m_mode == Mode::Plain)
        return !head.isPlain || head.completeFrom > needsAfter.next();
    return !head.isPlain && needsAfter < next.archiveEnd() && !next.m_archive.contains(next.archiveEnd());
}

std::string CommittedLog::note() const
{
    std::string text = trimmed().isZero() && m_skipped.empty() ? "" : std::to_string(trimmed().value());
    for (const auto& [last, first] : m_skipped)
        text += ' ' + std::to_string(first.value()) + ' ' + std::to_string(last.value());
    return text;
}

void CommittedLog::readNote(const std::string& text)
{
    char* end = nullptr;
    m_notedTrim = Index(std::strtoull(text.c_str(), &end, 10));
    while (true) {
        const Index first(std::strtoull(end, &end, 10));
        const Index last(std::strtoull(end, &end, 10));
        if (last.isZero())
            return;
        m_skipped.emplace(last, first);
    }
}

// ---------------------------------------------------------------- snapshots of earlier releases

SnapshotPtr CommittedLog::rescueFromOwnLog(const Log& log)
{
    // Those releases have not noted what they skipped, but a repetition within the log shows.
    std::set<std::pair<Index, std::uint64_t>> serials;
    for (Index index = log.firstIndex(); index <= std::min(archiveEnd(), log.lastIndex());
         index = index.next()) {
        const Entry& entry = *log.at(index);
        if (!entry.session.isZero() && itemAt(log, index).value
            && !serials.emplace(entry.session, entry.serial).second)
            skip(index);
    }
    CommittedLog former(m_mode);
    former.m_skipped = m_skipped;
    former.m_stored.completeFrom = log.firstIndex();
    return rescue(former, log, archiveEnd());
}

SnapshotPtr CommittedLog::rescue(const CommittedLog& former, const Log& formerLog, Index committed)
{
    std::vector<Item> lacking;
    // The archive of a store may have gaps anywhere.
    const Index lacksUpTo = m_stored.isPlain ? m_stored.completeFrom.previous() : archiveEnd();
    former.forEachKept(formerLog, m_trim.upTo.next(), std::min(committed, lacksUpTo), [&](const Item& item) {
        if (!m_archive.contains(item.index))
            lacking.push_back(item);
        return true;
    });
    Head head{m_mode == Mode::Plain, m_stored.completeFrom, m_trim};
    const auto hasValue = [](const Item& item) { return item.value.has_value(); };
    if (head.isPlain == m_stored.isPlain && head.trim.upTo == m_stored.trim.upTo
        && std::ranges::none_of(lacking, hasValue))
        return nullptr;
    if (committed.next() >= head.completeFrom)
        head.completeFrom = std::min(head.completeFrom, former.m_stored.completeFrom);

    auto merged = std::make_shared<Snapshot>(*m_snapshot);
    beginArchive(merged->data);
    head.appendTo(merged->data);
    LogArchive::Writer writer(merged->data);
    auto next = lacking.begin();
    const auto addBefore = [&](Index index) {
        for (; next != lacking.end() && next->index < index; ++next)
            writer.add(*next);
    };
    m_archive.forEach(m_trim.upTo.next(), archiveEnd(), [&](const Item& item) {
        addBefore(item.index);
        writer.add(item);
        return true;
    });
    addBefore(archiveEnd().next());
    writer.flush();
    merged->crc = crc32(merged->data);
    restore(merged);
    return merged;
}

std::optional<CommittedLog::Span> CommittedLog::lossSince(const CommittedLog& former, const Log& formerLog,
                                                          Index committed) const
{
    const Span lost{std::max(committed, m_trim.upTo).next(), m_stored.completeFrom.previous()};
    const auto hasNoValue = [](const Item& item) { return !item.value; };
    if (lost.first > lost.last || former.forEachKept(formerLog, m_trim.upTo.next(), lost.last, hasNoValue))
        return std::nullopt;
    return lost;
}

} // namespace raft
