// SPDX-License-Identifier: MIT
#include "raftcore/node/embedded/feed.h"

#include "raftcore/node/embedded/exceptions.h"

#include <utility>

namespace raft {

namespace {

std::size_t memoryOf(const RequestAccepted& batch)
{
    std::size_t bytes = 0;
    for (const EntryPtr& entry : batch.entries)
        bytes += sizeof(Entry) + entry->data.size();
    return bytes;
}

} // namespace

Feed::Feed(Receiver receiver, Schedule schedule, std::function<void()> wakeNode)
    : m_receiver(std::move(receiver))
    , m_wakeNode(std::move(wakeNode))
    , m_schedule(std::move(schedule))
{ }

void Feed::push(RequestAccepted batch)
{
    std::unique_lock lock(m_mutex);
    if (m_end)
        return;
    m_bytes += memoryOf(batch);
    m_batches.push_back(std::move(batch));
    proceed(std::move(lock));
}

// A subscriber that keeps up gets all that was applied before its end. One that is far behind must not delay
// unsubscribe() or the node's stop.
void Feed::end(Why reason)
{
    std::unique_lock lock(m_mutex);
    if (m_end)
        return;
    const bool isAwaited =
        std::holds_alternative<why::Aborted>(reason) || std::holds_alternative<why::NodeStopped>(reason);
    if (isAwaited && m_bytes >= farBehindBytes)
        dropBatches();
    m_end = std::move(reason);
    proceed(std::move(lock));
}

std::size_t Feed::backlog()
{
    const std::scoped_lock lock(m_mutex);
    return m_bytes;
}

std::optional<Why> Feed::reasonOfEnd()
{
    const std::scoped_lock lock(m_mutex);
    return m_end;
}

void Feed::dropBatches()
{
    m_batches.clear();
    m_bytes = 0;
}

// Scheduling can end this feed, so it runs without the lock.
void Feed::proceed(std::unique_lock<std::mutex> lock)
{
    if ((!m_end && m_batches.empty()) || std::exchange(m_isScheduled, true))
        return;
    const Schedule schedule = m_schedule; // The last serve() may drop it during the call.
    lock.unlock();
    schedule(shared_from_this());
}

// Each call may cost a change of thread, so small batches travel together.
Answer Feed::takeNext()
{
    const std::scoped_lock lock(m_mutex);
    if (m_batches.empty())
        return RequestRejected{*m_end};
    const std::size_t before = m_bytes;
    RequestAccepted joined;
    for (; !m_batches.empty() && before - m_bytes < batchBytes / 2; m_batches.pop_front()) {
        const RequestAccepted& batch = m_batches.front();
        m_bytes -= memoryOf(batch);
        joined.entries.append_range(batch.entries);
        joined.indexes.append_range(batch.indexes);
        joined.lastIndex = batch.lastIndex;
    }
    if (before >= farBehindBytes && !m_end)
        m_wakeNode();
    return joined;
}

void Feed::serve()
{
    const Answer next = takeNext();
    const std::optional<std::string> thrown = exceptionOf([&] { m_receiver(next); });
    if (std::holds_alternative<RequestRejected>(next)) {
        m_receiver = nullptr;
        m_schedule = nullptr; // It may own this feed. Nobody reads it again, because m_isScheduled stays set.
        return;
    }
    std::unique_lock lock(m_mutex);
    if (thrown) {
        dropBatches();
        if (!std::exchange(m_end, why::Aborted{*thrown}))
            m_wakeNode();
    }
    m_isScheduled = false;
    proceed(std::move(lock));
}

} // namespace raft
