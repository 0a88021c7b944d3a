// SPDX-License-Identifier: MIT
#include "raftcore/node/subscriptions.h"

#include <algorithm>

namespace raft {

void Subscriptions::add(std::uint64_t id, Index from, Receiver receiver)
{
    m_subscribers.emplace(id, Subscriber{std::max(from, Index(1)), std::move(receiver)});
}

void Subscriptions::end(std::uint64_t id, const Why& reason)
{
    if (const auto ended = m_subscribers.extract(id))
        ended.mapped().receiver(RequestRejected{reason});
}

void Subscriptions::endAll(const Why& reason)
{
    while (!m_subscribers.empty())
        end(m_subscribers.begin()->first, reason);
}

// A subscriber that follows a key-value store must not miss a command unnoticed. So only one that begins with the
// oldest kept entry passes over compacted commands, and only over those from before it began.
bool Subscriptions::deliver(const CommittedLog& committed, const Log& log, Index applied,
                            std::string_view restoredAs)
{
    constexpr std::size_t maxEntries = 4'096,
                          maxBytes = 16U << 20U; // a long backlog must not delay heartbeats
    bool isBehind = false;
    for (auto it = m_subscribers.begin(); it != m_subscribers.end();) {
        auto& [id, subscriber] = *it++;
        if (const Index first = committed.firstIndex(log); subscriber.next < first) {
            const std::string cluster =
                restoredAs.empty() ? "" : " of the restored cluster " + std::string(restoredAs);
            end(id, why::BadRequest{"the log begins at index " + std::to_string(first.value()) + cluster});
            continue;
        }
        if (subscriber.next > applied)
            continue;
        if (!subscriber.compactedBefore)
            subscriber.compactedBefore =
                subscriber.next <= committed.firstKept(log) ? log.baseIndex() : Index();
        const bool passesGaps = subscriber.next <= *subscriber.compactedBefore;
        RequestAccepted batch =
            committed.read(log, subscriber.next, passesGaps ? *subscriber.compactedBefore : applied,
                           {maxEntries, log.contains(subscriber.next) ? SIZE_MAX : maxBytes, !passesGaps});
        if (!passesGaps && (batch.indexes.empty() || batch.indexes.front() != subscriber.next)) {
            end(id,
                why::BadRequest{"a snapshot has replaced entry " + std::to_string(subscriber.next.value())
                                + "; IndexRange reads the entries that are kept"});
            continue;
        }
        subscriber.next = batch.lastIndex.next();
        isBehind = isBehind || batch.lastIndex < applied;
        if (!batch.entries.empty())
            subscriber.receiver(std::move(batch));
    }
    return isBehind;
}

} // namespace raft
