// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/embedded/sharedstatus.h"
#include "raftcore/node/nodeoptions.h"
#include "raftcore/node/operations/operatorlog.h"

namespace raft {

// Keeps up the heartbeats while the node's thread is held up, usually in the user's state machine. A second thread
// then repeats a leader's last request to each follower, and a follower's last reply to its leader. The network may
// duplicate any datagram, so this cannot harm safety: a repeated round confirms no read and extends no lease.
//
// It stops after NodeOptions::maxStall, or a leader that never returns would stay in office for ever. It has no thread,
// clock or socket of its own, and all times are those of NodeIo::clock().
class KeepAlive {
public:
    using Send = std::function<void(std::string_view datagram, const UdpAddress& to)>;

    KeepAlive(const NodeOptions& options, SharedStatus& status, OperatorLog& log);

    // These belong to the node's thread.
    void beginInput(Time time);
    bool endInput(); // true if the status has shown a stall, and must be published again
    void sent(const NodeId& to, const UdpAddress& address, std::string_view datagram);
    bool hasDatagramFor(const NodeId& peer);
    void clear(); // the term or the leadership has ended

    // These belong to the second thread, which calls watch() at this interval.
    Duration interval() const { return m_heartbeatInterval / 4; }
    void watch(Time time, const Send& send);

private:
    struct Last {
        UdpAddress address;
        std::string datagram;
        Time sentAt{};
    };

    const Duration m_heartbeatInterval, m_noticeableStall, m_maxStall;
    SharedStatus& m_status;
    OperatorLog& m_log;

    std::mutex m_mutex; // for the rest
    std::optional<Time> m_busySince;
    bool m_isShown = false, m_hasGivenUp = false;
    std::map<NodeId, Last> m_last;
};

} // namespace raft
