// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/request.h"

#include <deque>
#include <functional>
#include <mutex>

namespace raft {

// The way from a node to one subscriber. The node puts batches in and goes on. Another thread takes them out, in order
// and at the subscriber's pace. The subscriber's last call is a rejection.
//
// It has no thread of its own, so a seed can test it. Any thread may call any function.
class Feed : public std::enable_shared_from_this<Feed> {
public:
    using Receiver = std::function<void(const Answer&)>;
    using Schedule =
        std::function<void(std::shared_ptr<Feed>)>; // has serve() called once, on the reader's thread

    static constexpr std::size_t batchBytes = 256U << 10U; // of its values, so that no call takes long
    static constexpr std::size_t farBehindBytes = 1U << 20U;

    // `wakeNode` is called when a subscriber that was far behind has room again, or has thrown, but never after end().
    Feed(Receiver receiver, Schedule schedule, std::function<void()> wakeNode);

    void push(RequestAccepted batch);
    void end(Why reason);
    std::size_t backlog(); // about what the batches that the subscriber has not begun take in memory
    std::optional<Why> reasonOfEnd();

    void serve(); // makes one call

private:
    Answer takeNext();
    void proceed(std::unique_lock<std::mutex> lock);
    void dropBatches();

    Receiver m_receiver; // It belongs to serve().
    const std::function<void()> m_wakeNode;

    std::mutex m_mutex; // for the rest
    Schedule m_schedule;
    bool m_isScheduled = false; // or being served, or over
    std::deque<RequestAccepted> m_batches;
    std::size_t m_bytes = 0;
    std::optional<Why> m_end;
};

} // namespace raft
