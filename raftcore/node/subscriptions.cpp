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

bool Subscriptions::deliver(const Log& log, Index applied, std::string_view restoredAs)
{
    constexpr std::uint64_t largestBatch = 4'096; // a long backlog must not delay heartbeats
    bool isBehind = false;
    for (auto it = m_subscribers.begin(); it != m_subscribers.end();) {
        auto& [id, subscriber] = *it++;
        if (subscriber.next < log.firstIndex()) {
            const std::string cluster =
                restoredAs.empty() ? "" : " of the restored cluster " + std::string(restoredAs);
            end(id,
                why::BadRequest{"the log begins at index " + std::to_string(log.firstIndex().value())
                                + cluster});
        } else if (subscriber.next <= applied) {
            const Index last = std::min(applied, subscriber.next + (largestBatch - 1));
            subscriber.receiver(RequestAccepted{log.slice(subscriber.next, last), last, {}});
            subscriber.next = last.next();
            isBehind = isBehind || last < applied;
        }
    }
    return isBehind;
}

} // namespace raft
