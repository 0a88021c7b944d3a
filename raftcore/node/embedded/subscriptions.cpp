// SPDX-License-Identifier: MIT
#include "raftcore/node/embedded/subscriptions.h"

#include <algorithm>

namespace raft {

void Subscriptions::add(std::uint64_t id, Index from, std::shared_ptr<Feed> feed)
{
    m_subscribers.emplace(id, Subscriber{std::max(from, Index(1)), std::move(feed)});
}

void Subscriptions::end(std::uint64_t id, const Why& reason)
{
    const auto ended = m_subscribers.extract(id);
    if (!ended)
        return;
    ended.mapped().feed->end(reason);
    const Why first = *ended.mapped().feed->reasonOfEnd(); // The subscriber may have thrown before.
    if (const auto* aborted = std::get_if<why::Aborted>(&first);
        aborted != nullptr && !aborted->exception.empty())
        m_log.callbackThrew(aborted->exception);
}

void Subscriptions::endAll(const Why& reason, Index last)
{
    for (auto it = m_subscribers.begin(); it != m_subscribers.end();) {
        if (const auto& [id, subscriber] = *it++; subscriber.next > last)
            end(id, reason);
    }
}

// Kept entries can wait in the archive. Those in Raft's log are handed over long before they are needed, because a
// snapshot or a trim may soon take them away.
bool Subscriptions::hasRoom(const Subscriber& subscriber, const Log& log)
{
    constexpr std::size_t maxBacklogBytes = 64U << 20U;
    return subscriber.feed->backlog()
        < (log.contains(subscriber.next) ? maxBacklogBytes : Feed::farBehindBytes);
}

// A subscriber that follows a key-value store must not miss a command unnoticed. So only one that begins with the
// oldest kept entry passes over compacted commands, and only over those from before it began. Any other gets no batch.
std::optional<RequestAccepted> Subscriptions::nextBatch(Subscriber& subscriber, const CommittedLog& committed,
                                                        const Log& log, Index applied)
{
    constexpr std::size_t batchEntries = 1'024;
    if (!subscriber.compactedBefore)
        subscriber.compactedBefore = subscriber.next <= committed.firstKept(log) ? log.baseIndex() : Index();
    const bool passesGaps = subscriber.next <= *subscriber.compactedBefore;
    RequestAccepted batch =
        committed.read(log, subscriber.next, passesGaps ? *subscriber.compactedBefore : applied,
                       {.entries = batchEntries, .valueBytes = Feed::batchBytes, .endsAtGap = !passesGaps});
    if (!passesGaps && (batch.indexes.empty() || batch.indexes.front() != subscriber.next))
        return std::nullopt;
    return batch;
}

bool Subscriptions::deliver(const CommittedLog& committed, const Log& log, Index applied,
                            std::string_view restoredAs)
{
    constexpr std::size_t maxEntries = 4'096; // for each subscriber, so that a long log delays no heartbeat
    using enum why::BadRequest::Cause;
    bool takesMore = false;
    for (auto it = m_subscribers.begin(); it != m_subscribers.end();) {
        auto& [id, subscriber] = *it++;
        if (const std::optional<Why> reason = subscriber.feed->reasonOfEnd()) {
            end(id, *reason);
            continue;
        }
        if (const Index first = committed.firstIndex(log); subscriber.next < first) {
            const std::string cluster =
                restoredAs.empty() ? "" : " of the restored cluster " + std::string(restoredAs);
            end(id,
                why::BadRequest{"the log begins at index " + std::to_string(first.value()) + cluster,
                                Trimmed});
            continue;
        }
        for (std::size_t entries = 0; subscriber.next <= applied && hasRoom(subscriber, log);) {
            if (entries >= maxEntries) {
                takesMore = true;
                break;
            }
            std::optional<RequestAccepted> batch = nextBatch(subscriber, committed, log, applied);
            if (!batch) {
                end(id,
                    why::BadRequest{"a snapshot has replaced entry " + std::to_string(subscriber.next.value())
                                        + "; IndexRange reads the entries that are kept",
                                    Trimmed});
                break;
            }
            subscriber.next = batch->lastIndex.next();
            entries += batch->entries.size();
            if (!batch->entries.empty())
                subscriber.feed->push(std::move(*batch));
        }
    }
    return takesMore;
}

} // namespace raft
