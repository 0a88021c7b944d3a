// SPDX-License-Identifier: MIT
// A committed entry never changes, so any node serves the entries that it has applied. Only a leader can say that an
// entry is not committed, and only after it has confirmed its commit index as for a read (dissertation §6.4).
// A follower fetches the entries that it lacks from the leader, unless they reach its own log first.
#include "raftcore/node/replica/replica.h"
#include "raftcore/wire/encoder.h"

#include <algorithm>

namespace raft {

namespace {

// A trace has no room for the entries of an answer, so the Lab's clients get the first values as text: "2: set x 3".
std::string valuesAsText(const RequestAccepted& range)
{
    constexpr std::size_t maxLines = 20, maxValueBytes = 200;
    std::string text;
    for (std::size_t k = 0, lines = 0; k < range.entries.size(); ++k) {
        const Entry& entry = *range.entries[k];
        if (entry.type != EntryType::Command)
            continue;
        if (++lines > maxLines)
            return text + "\n…";
        text += (text.empty() ? "" : "\n") + std::to_string(range.indexes[k].value()) + ": "
            + (entry.data.size() <= maxValueBytes ? entry.data : "…");
    }
    return text;
}

Why beginsAt(Index first)
{
    return why::BadRequest{"the log begins at index " + std::to_string(first.value())};
}

// A response holds its entries twice, as bytes and decoded, and needs about 200 bytes beside each.
constexpr std::uint64_t maxRangeIndexes = 500'000, maxRangeBytes = 256U << 20U;

Why readInPages()
{
    return why::BadRequest{
        "a response holds at most 500,000 indexes and 256 MiB; read the log in pages, with "
        "IndexRange::toEnd(from, count, bytes)"};
}

// The log ends at `end`, before the range does. False if the range must be refused.
bool shortenTo(RangeRequest& range, Index end)
{
    if (!range.stopsAtEnd || range.from > end.next())
        return false;
    range.to = end;
    range.stopsAtEnd = false;
    return true;
}

} // namespace

// Shortens a range that exceeds its size within the entries that this node has applied or fetched.
void Replica::endPage(Pending& pending) const
{
    auto& range = std::get<RangeRequest>(pending.request.body);
    if (range.maxBytes == UINT64_MAX)
        return;
    std::optional<std::uint64_t> bytes; // none before the first value
    const auto fits = [&](const LogArchive::Item& item) {
        if (!item.value)
            return true;
        const bool isFirst = !bytes;
        bytes = bytes.value_or(0) + item.value->size();
        if (isFirst || *bytes <= range.maxBytes)
            return true;
        range.to = item.index.previous();
        range.stopsAtEnd = false;
        range.maxBytes = UINT64_MAX; // What is left fits, so no later call walks it again.
        return false;
    };
    m_committed.forEach(m_raft.log(), range.from, std::min(range.to, readableIndex()), fits);
    const RequestAccepted& fetched = pending.fetched;
    for (std::size_t k = 0; k < fetched.entries.size() && fetched.indexes[k] <= range.to; ++k) {
        const Entry& entry = *fetched.entries[k];
        if (fetched.indexes[k] > readableIndex() && entry.type == EntryType::Command && !isAdminEntry(entry))
            fits({fetched.indexes[k], entry.term, entry.data});
    }
}

// Whether the range up to `last` exceeds a response. The entries after `ownUpTo` are those that were fetched.
bool Replica::isTooLarge(const Pending& pending, Index ownUpTo, Index last) const
{
    const Index from = std::get<RangeRequest>(pending.request.body).from;
    if (!isEmbedded())
        return false;
    if (distance(from.previous(), last) > maxRangeIndexes)
        return true;
    std::uint64_t bytes = 0;
    m_committed.forEach(m_raft.log(), from, ownUpTo, [&bytes](const LogArchive::Item& item) {
        bytes += item.value.value_or("").size();
        return true;
    });
    const RequestAccepted& fetched = pending.fetched;
    for (std::size_t k = 0; k < fetched.entries.size() && fetched.indexes[k] <= last; ++k)
        bytes += fetched.indexes[k] > ownUpTo ? fetched.entries[k]->data.size() : 0;
    return bytes > maxRangeBytes;
}

// This node has applied the whole range, or all that was committed when it was asked for.
void Replica::answerRange(PendingMap::iterator it, ReplicaHost& host)
{
    endPage(it->second);
    auto& range = std::get<RangeRequest>(it->second.request.body);
    if (range.to > readableIndex() && !shortenTo(range, readableIndex()))
        return refuse(it, why::NotCommitted{range.to, readableIndex()}, host);
    if (!it->second.origin)
        return acceptRange(it, range.to, host);
    if (!m_committed.canRead(m_raft.log(), range.from, range.to))
        return refuse(it, beginsAt(m_committed.firstIndex(m_raft.log())), host);
    accept(it, pieceOfRange(range), host);
}

// The node that asked comes back for the rest.
RequestAccepted Replica::pieceOfRange(const RangeRequest& range) const
{
    // As much as a leader has on its way to one follower.
    constexpr std::size_t bytesInFragments = 256U << 10U;
    const Log& log = m_raft.log();
    const std::size_t maxBytes =
        m_raft.options().maxBulkBytes > 0 ? bytesInFragments : m_options.maxResultBytes;
    if (!m_raft.options().has(OldBehavior::UnconfirmedRefusals))
        return m_committed.read(log, range.from, range.to,
                                {.entries = wire::mostEntries, .encodedBytes = maxBytes, .endsAtGap = true});
    Index last = range.from;
    for (std::size_t bytes = wire::encodedSize(*log.at(last)); last < range.to; last = last.next()) {
        bytes += wire::encodedSize(*log.at(last.next()));
        if (bytes > maxBytes)
            break;
    }
    return {log.slice(range.from, last), last, {}};
}

Index Replica::firstToFetch(PendingMap::iterator it)
{
    Pending& pending = it->second;
    const auto& range = std::get<RangeRequest>(pending.request.body);
    Index own = range.from.previous();
    if (!m_raft.options().has(OldBehavior::UnconfirmedRefusals)) {
        own = std::clamp(readableIndex(), own, range.to.previous());
        if (std::exchange(pending.doneAt, range.to) != range.to) {
            std::erase_if(m_lateReads, [it](const auto& each) { return each.second == it->first; });
            m_lateReads.emplace(range.to, it->first);
        }
    }
    if (pending.fetched.lastIndex <= own) {
        pending.fetched = {{}, own, {}};
        pending.fetchedFrom = own.next();
    }
    return pending.fetched.lastIndex.next();
}

void Replica::rangeAnswered(Time now, PendingMap::iterator it, const ForwardResult& result, ReplicaHost& host)
{
    Pending& pending = it->second;
    auto& range = std::get<RangeRequest>(pending.request.body);
    RequestAccepted& fetched = pending.fetched;
    if (result.ok) {
        const Index next = fetched.lastIndex.next();
        // With OldBehavior::UnconfirmedRefusals, a leader names no beginning.
        const bool isNext = result.numbers.empty() ? next + result.entries.size() == result.lastIndex.next()
                                                   : Index(result.numbers.front()) == next;
        if (!isNext || result.lastIndex < next || result.lastIndex > range.to
            || next + result.entries.size() > result.lastIndex.next())
            return;
        for (std::size_t left = result.entries.size(); left > 0; --left)
            fetched.indexes.emplace_back(result.lastIndex.value() + 1 - left);
        fetched.entries.insert(fetched.entries.end(), result.entries.begin(), result.entries.end());
        fetched.lastIndex = result.lastIndex;
        endPage(pending);
    } else {
        const Why reason = whyOfForward(result);
        const auto* end = std::get_if<why::NotCommitted>(&reason);
        if (end != nullptr && end->to != range.to) // It is a copy of the answer that has shortened the range.
            return;
        if (end == nullptr
            || !shortenTo(range,
                          fetched.entries.empty() ? end->commitIndex
                                                  : std::max(end->commitIndex, fetched.lastIndex)))
            return forwardRefused(now, it, result, host);
        endPage(pending);
        if (range.to <= readableIndex())
            return acceptRange(it, range.to, host);
    }
    if (fetched.lastIndex < range.to) {
        if (isTooLarge(pending, Index(), fetched.lastIndex))
            return refuse(it, readInPages(), host);
        return forward(now, it, pending.leader, host);
    }
    acceptRange(it, std::min(pending.fetchedFrom.previous(), range.to), host);
}

// The entries after `ownUpTo` are those that were fetched.
void Replica::acceptRange(PendingMap::iterator it, Index ownUpTo, ReplicaHost& host)
{
    const Log& log = m_raft.log();
    const auto& range = std::get<RangeRequest>(it->second.request.body);
    if (range.from <= ownUpTo && !m_committed.canRead(log, range.from, range.to))
        return refuse(it, beginsAt(m_committed.firstIndex(log)), host);
    if (isTooLarge(it->second, ownUpTo, range.to))
        return refuse(it, readInPages(), host);
    auto readOwn = m_committed.readLater(log, range.from, ownUpTo);
    const Index last = range.to;
    const bool needsText = !isEmbedded() && !m_raft.options().has(OldBehavior::UnconfirmedRefusals);
    Pending pending = take(it);
    auto read = [readOwn = std::move(readOwn), fetched = std::move(pending.fetched), ownUpTo, last,
                 needsText] {
        RequestAccepted accepted = readOwn();
        for (std::size_t k = 0; k < fetched.entries.size(); ++k) {
            if (fetched.indexes[k] > ownUpTo && fetched.indexes[k] <= last) {
                accepted.entries.push_back(fetched.entries[k]);
                accepted.indexes.push_back(fetched.indexes[k]);
            }
        }
        accepted.lastIndex = last;
        if (needsText)
            accepted.result = valuesAsText(accepted);
        return Answer(std::move(accepted));
    };
    host.answerRange(pending.request.client, pending.request.serial, last, std::move(read));
}

} // namespace raft
