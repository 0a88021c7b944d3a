// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/peers/peers.h"

#include <deque>

namespace raft {

// Watches how long an embedded node's steps and writes take. Heartbeats go on during both, so Raft does not notice
// that such a leader lets its requests time out. This class reports them, and hands the leadership to a faster member.
//
// A node is slow if an entry waits for its steps, or for its disk, for more than half of the request timeout. The
// time that an entry waits for other members does not count.
class Health {
public:
    Health(const NodeOptions& options, Replica& replica, ReplicaHost& host, Peers& peers, OperatorLog& log);

    void diskAnswered() { m_diskAskedAt.reset(); }
    void snapshotReceived(WriteToken write, std::size_t bytes); // It is written at once, which may take long.
    void review(Time now, Duration step);                       // after each input, which took `step`
    bool isDiskStalled() const { return m_isDiskStalled; }

private:
    Duration longestWait(Duration step);
    bool reviewStep(Time now, Duration step); // these two are true if a leader should give way now
    bool reviewDisk(Time now);
    void giveWay(Time now);

    const Duration m_slow, m_maxStall;
    Replica& m_replica;
    ReplicaHost& m_host;
    Peers& m_peers;
    OperatorLog& m_log;

    struct Arrival {
        Index last;    // the entries up to here …
        Duration busy; // … came when m_busy was this
    };
    Duration m_busy{};    // the sum of the steps that have kept entries waiting
    Duration m_counted{}; // m_busy at the end of the last slow step
    Index m_applied;
    std::deque<Arrival> m_waiting; // not applied yet
    // The slow steps of the last minute: when each ended, and how much it has added to the wait.
    std::deque<std::pair<Time, Duration>> m_slowSteps;
    std::optional<Time> m_diskAskedAt; // since when the disk has finished none of its work
    WriteToken m_longWrite;
    Duration m_longWriteTime{}; // It may take this much longer than others.
    bool m_isDiskStalled = false;
    Time m_gaveWayAt{};
};

} // namespace raft
