// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"
#include "raftcore/network/udpport.h"

#include <atomic>
#include <condition_variable>
#include <map>
#include <mutex>
#include <thread>

namespace raft {

// Keeps up the heartbeats while the node's thread is held up, usually in the user's state machine. A thread of its own
// then repeats a leader's last request to each follower, and a follower's last reply to its leader. The network may
// duplicate any datagram, so this cannot harm safety: a repeated round confirms no read and extends no lease.
class KeepAlive {
public:
    KeepAlive(const UdpPort& port, Duration heartbeatInterval);
    ~KeepAlive();
    Q_DISABLE_COPY_MOVE(KeepAlive)

    // All of these belong to the node's thread.
    void setBusy(bool isBusy) { m_isBusy.store(isBusy, std::memory_order_relaxed); }
    void sent(const NodeId& to, const UdpAddress& address, std::string_view datagram);
    void clear(); // the term or the leadership has ended

private:
    struct Last {
        UdpAddress address;
        std::string datagram;
        std::chrono::steady_clock::time_point sentAt;
    };

    void run(int descriptor, Duration interval);

    std::atomic<bool> m_isBusy = false;
    std::mutex m_mutex;
    std::condition_variable m_ending;
    bool m_isEnding = false;       // under m_mutex
    std::map<NodeId, Last> m_last; // under m_mutex
    std::thread m_thread;
};

} // namespace raft
