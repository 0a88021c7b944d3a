// SPDX-License-Identifier: MIT
// A committed entry never changes, so any node serves the entries that it has applied. Only a leader can say that an
// entry is not committed, and only after it has confirmed its commit index as for a read (dissertation §6.4).
#include "raftcore/node/requests/requests.h"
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
    return why::BadRequest{"the log begins at index " + std::to_string(first.value()),
                           why::BadRequest::Cause::Trimmed};
}

// A response holds its entries twice, as bytes and decoded, and needs about 200 bytes beside each.
constexpr std::uint64_t maxRangeIndexes = 500'000, maxRangeBytes = 256U << 20U;

} // namespace

void Requests::refuseAsTooLarge(OpenRequest& pending)
{
    refuse(
        pending,
        why::BadRequest{"a response holds at most 500,000 indexes and 256 MiB; read the log in pages, with "
                        "IndexRange::toEnd(from, count, bytes)"});
}

// The log ends at `end`, before the range does. False if the range must be refused.
bool Requests::shortenTo(RangeRequest& range, Index end)
{
    if (!range.stopsAtEnd || range.from > end.next())
        return false;
    range.to = end;
    range.stopsAtEnd = false;
    return true;
}

// Shortens a range that exceeds its size within the entries that this node has applied or fetched.
void Requests::endPage(OpenRequest& pending) const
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
    committed().forEach(raft().log(), range.from, std::min(range.to, readableIndex()), fits);
    if (!pending.isOwn())
        return;
    const RequestAccepted& fetched = pending.own().fetched.entries;
    for (std::size_t k = 0; k < fetched.entries.size() && fetched.indexes[k] <= range.to; ++k) {
        const Entry& entry = *fetched.entries[k];
        if (fetched.indexes[k] > readableIndex() && entry.type == EntryType::Command && !isAdminEntry(entry))
            fits({fetched.indexes[k], entry.term, entry.data});
    }
}

// Whether the range up to `last` exceeds a response. The entries after `ownUpTo` are those that were fetched.
bool Requests::isTooLarge(const OpenRequest& pending, Index ownUpTo, Index last) const
{
    const Index from = std::get<RangeRequest>(pending.request.body).from;
    if (!isEmbedded())
        return false;
    if (distance(from.previous(), last) > maxRangeIndexes)
        return true;
    std::uint64_t bytes = 0;
    committed().forEach(raft().log(), from, ownUpTo, [&bytes](const LogArchive::Item& item) {
        bytes += item.value.value_or("").size();
        return true;
    });
    const RequestAccepted& fetched = pending.own().fetched.entries;
    for (std::size_t k = 0; k < fetched.entries.size() && fetched.indexes[k] <= last; ++k)
        bytes += fetched.indexes[k] > ownUpTo ? fetched.entries[k]->data.size() : 0;
    return bytes > maxRangeBytes;
}

// This node has applied the whole range, or all that was committed when it was asked for.
void Requests::answerRange(OpenRequest& pending)
{
    endPage(pending);
    auto& range = std::get<RangeRequest>(pending.request.body);
    if (range.to > readableIndex() && !shortenTo(range, readableIndex()))
        return refuse(pending, why::NotCommitted{range.to, readableIndex()});
    if (pending.isOwn())
        return acceptRange(pending, range.to);
    if (!committed().canRead(raft().log(), range.from, range.to))
        return refuse(pending, beginsAt(committed().firstIndex(raft().log())));
    accept(pending, pieceOfRange(range));
}

// The node that asked comes back for the rest.
RequestAccepted Requests::pieceOfRange(const RangeRequest& range) const
{
    constexpr std::size_t bytesInFragments = 256U << 10U;
    const Log& log = raft().log();
    const std::size_t maxBytes =
        raft().options().maxBulkBytes > 0 ? bytesInFragments : options().maxResultBytes;
    if (!isOld(OldBehavior::UnconfirmedRefusals))
        return committed().read(log, range.from, range.to,
                                {.entries = wire::mostEntries, .encodedBytes = maxBytes, .endsAtGap = true});
    Index last = range.from;
    for (std::size_t bytes = wire::encodedSize(*log.at(last)); last < range.to; last = last.next()) {
        bytes += wire::encodedSize(*log.at(last.next()));
        if (bytes > maxBytes)
            break;
    }
    return {log.slice(range.from, last), last, {}};
}

// The entries after `ownUpTo` are those that were fetched.
void Requests::acceptRange(OpenRequest& pending, Index ownUpTo)
{
    const Log& log = raft().log();
    const auto& range = std::get<RangeRequest>(pending.request.body);
    if (range.from <= ownUpTo && !committed().canRead(log, range.from, range.to))
        return refuse(pending, beginsAt(committed().firstIndex(log)));
    if (isTooLarge(pending, ownUpTo, range.to))
        return refuseAsTooLarge(pending);
    auto readOwn = committed().readLater(log, range.from, ownUpTo);
    const Index last = range.to;
    const bool needsText = !isEmbedded() && !isOld(OldBehavior::UnconfirmedRefusals);
    OpenRequest ended = take(pending);
    auto read = [readOwn = std::move(readOwn), fetched = std::move(ended.own().fetched.entries), ownUpTo,
                 last, needsText] {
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
    host().answerRange(ended.request.client, ended.request.serial, last, std::move(read));
}

} // namespace raft
