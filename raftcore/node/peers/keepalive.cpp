// SPDX-License-Identifier: MIT
#include "raftcore/node/peers/keepalive.h"

#include <utility>

namespace raft {

KeepAlive::KeepAlive(const NodeOptions& options, SharedStatus& status, OperatorLog& log)
    : m_heartbeatInterval(options.heartbeatInterval)
    , m_noticeableStall(options.electionTimeoutMin)
    , m_maxStall(options.maxStall)
    , m_status(status)
    , m_log(log)
{ }

void KeepAlive::beginInput(Time time)
{
    const std::scoped_lock lock(m_mutex);
    m_busySince = m_busySince.value_or(time);
}

bool KeepAlive::endInput()
{
    std::unique_lock lock(m_mutex);
    m_busySince.reset();
    const bool wasShown = std::exchange(m_isShown, false);
    if (std::exchange(m_hasGivenUp, false)) {
        lock.unlock();
        m_log.resumed();
    }
    return wasShown;
}

void KeepAlive::sent(const NodeId& to, const UdpAddress& address, std::string_view datagram)
{
    const std::scoped_lock lock(m_mutex);
    Last& last = m_last[to];
    last.address = address;
    last.datagram = datagram;
    last.sentAt = m_busySince.value_or(last.sentAt); // early enough, and it saves reading the clock
}

bool KeepAlive::hasDatagramFor(const NodeId& peer)
{
    const std::scoped_lock lock(m_mutex);
    return m_last.contains(peer);
}

void KeepAlive::clear()
{
    const std::scoped_lock lock(m_mutex);
    m_last.clear();
}

void KeepAlive::watch(Time time, const Send& send)
{
    std::unique_lock lock(m_mutex);
    if (!m_busySince)
        return;
    const Duration stall = time - *m_busySince;
    const bool isTooLong = stall > m_maxStall;
    for (auto& [peer, last] : m_last) {
        if (!isTooLong && time - last.sentAt >= m_heartbeatInterval) {
            last.sentAt = time;
            send(last.datagram, last.address);
        }
    }
    if (stall < m_noticeableStall)
        return;
    m_isShown = true;
    m_status.update([isTooLong](NodeStatus& status) {
        status.isStalled = true;
        if (!isTooLong)
            return;
        status.role = status.role == Role::Learner ? Role::Learner : Role::Follower;
        status.leader.reset();
        status.followers.clear();
    });
    if (isTooLong && !std::exchange(m_hasGivenUp, true)) {
        lock.unlock();
        m_log.stalled(std::max(m_maxStall, m_noticeableStall));
    }
}

} // namespace raft
