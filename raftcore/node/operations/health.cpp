// SPDX-License-Identifier: MIT
#include "raftcore/node/operations/health.h"

#include <algorithm>
#include <utility>

namespace raft {

Health::Health(const NodeOptions& options, Replica& replica, ReplicaHost& host, Peers& peers,
               OperatorLog& log)
    : m_slow(options.requestTimeout / 2)
    , m_maxStall(options.maxStall)
    , m_replica(replica)
    , m_host(host)
    , m_peers(peers)
    , m_log(log)
{ }

void Health::review(Time now, Duration step)
{
    const bool areStepsTooSlow = reviewStep(now, step);
    const bool isDiskTooSlow = reviewDisk(now);
    const Raft& raft = m_replica.raft();
    m_peers.setDeclining(!m_slowSteps.empty() || m_isDiskStalled || raft.hasForgotten());
    if ((areStepsTooSlow || isDiskTooSlow) && raft.role() == Role::Leader && !raft.transferTarget())
        giveWay(now);
}

// How long the oldest entry that was not applied before this step has waited for steps, or this step if it is longer.
Duration Health::longestWait(Duration step)
{
    const Raft& raft = m_replica.raft();
    const Index last = raft.log().lastIndex();
    while (!m_waiting.empty() && m_waiting.back().last > last) // The log was truncated.
        m_waiting.pop_back();
    if (last > (m_waiting.empty() ? m_applied : m_waiting.back().last))
        m_waiting.push_back({last, m_busy});
    // The short steps of a node that is cut off would add up for ever.
    const Index applied = m_replica.appliedIndex();
    if (std::exchange(m_applied, applied) == applied && step < raft.options().heartbeatInterval)
        return step;
    m_busy += step;
    const Duration wait = m_waiting.empty() ? step : m_busy - m_waiting.front().busy;
    while (!m_waiting.empty() && m_waiting.front().last <= applied)
        m_waiting.pop_front();
    return wait;
}

// One slow step may be an accident, which NodeOptions::maxStall is there to bridge.
bool Health::reviewStep(Time now, Duration step)
{
    constexpr Duration memory = std::chrono::minutes(1);
    while (!m_slowSteps.empty() && now - m_slowSteps.front().first > memory)
        m_slowSteps.pop_front();
    const Duration wait = longestWait(step);
    if (wait <= m_slow)
        return false;
    if (step > m_slow)
        m_log.slowStep(now, step);
    else
        m_log.slowRequests(now, wait);
    m_slowSteps.emplace_back(now, std::min(wait, m_busy - std::exchange(m_counted, m_busy)));
    Duration total{};
    for (const auto& [end, duration] : m_slowSteps)
        total += duration;
    // After a longer step than this, the others have elected a leader already.
    return total > m_maxStall && step < m_maxStall + m_replica.raft().options().electionTimeoutMax;
}

void Health::snapshotReceived(WriteToken write, std::size_t bytes)
{
    constexpr std::int64_t bytesPerMicrosecond = 10; // which any working disk manages
    m_longWrite = write;
    m_longWriteTime = Duration(static_cast<std::int64_t>(bytes) / bytesPerMicrosecond);
}

bool Health::reviewDisk(Time now)
{
    const Raft& raft = m_replica.raft();
    if (raft.lastDurable() == raft.lastWrite() && !m_peers.isStoringNotes())
        m_diskAskedAt.reset();
    else if (!m_diskAskedAt)
        m_diskAskedAt = now;
    // The write after the long one waits for SQLite's checkpoint, which copies the same bytes.
    const Duration limit = m_slow + (raft.lastDurable() <= m_longWrite ? m_longWriteTime : Duration());
    const bool isStalled = m_diskAskedAt && now - *m_diskAskedAt > limit;
    if (isStalled)
        m_log.diskStalled(now, now - *m_diskAskedAt, !m_isDiskStalled);
    else if (m_isDiskStalled)
        m_log.diskResumed();
    m_isDiskStalled = isStalled;
    // A transfer refuses requests while it lasts, so one that fails is not repeated at once.
    return isStalled && now - m_gaveWayAt > m_slow;
}

// If all members are slow, another leader would not help.
void Health::giveWay(Time now)
{
    const Raft& raft = m_replica.raft();
    std::optional<PeerProgress> best;
    for (const PeerProgress& follower : raft.progress()) {
        const bool answers = follower.heardAt && now - *follower.heardAt <= raft.options().electionTimeoutMax;
        if (answers && raft.configuration().isVoter(follower.peer) && !m_peers.declines(follower.peer)
            && (!best || follower.match > best->match))
            best = follower;
    }
    if (!best)
        return;
    m_gaveWayAt = now;
    m_log.givesWay(now, best->peer, m_isDiskStalled);
    m_replica.transfer(now, best->peer, m_host);
}

} // namespace raft
