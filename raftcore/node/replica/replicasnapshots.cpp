// SPDX-License-Identifier: MIT
#include "raftcore/node/replica/replica.h"
#include "raftcore/node/replica/snapshotcodec.h"

#include <algorithm>
#include <utility>

namespace raft {

// One input, and the snapshots that it asks for: the machine is handed them behind everything that belongs to it.
void Replica::run(const Input& input)
{
    m_raft.step(m_now, input, m_effects);
    carryOut();
    while (m_made) {
        m_raft.step(m_now, SnapshotMade{std::exchange(m_made, nullptr)}, m_effects);
        carryOut();
    }
}

// §7: the state as it is after the last entry that was applied.
std::function<SnapshotPtr()> Replica::snapshotLater(const MakeSnapshot& make) const
{
    auto snapshot = std::make_shared<Snapshot>();
    snapshot->index = make.index;
    snapshot->term = make.term;
    snapshot->configuration = make.configuration;
    snapshot->configurationIndex = make.configurationIndex;
    snapshot->stateHash = stateHash();
    auto encode = encodeStateLater(*m_machine, m_sessions, m_committed.encodeLater(m_raft.log(), make.index));
    return [snapshot, encode = std::move(encode)]() -> SnapshotPtr {
        snapshot->data = encode();
        snapshot->crc = crc32(snapshot->data);
        return snapshot;
    };
}

// A state that this program cannot read, or that is another one than was announced, is no state to go on with.
void Replica::restore(const RestoreSnapshot& restored)
{
    const Snapshot& snapshot = *restored.snapshot;
    const std::string which = "the snapshot up to entry " + std::to_string(snapshot.index.value());
    CommittedLog former = m_committed;
    SessionTable formerSessions = m_sessions;
    if (!m_committed.restore(restored.snapshot) || !restoreState(snapshot.data, *m_machine, m_sessions))
        return m_host->failed(which + " holds no state that this state machine can read"
                           + (isEmbedded() ? "; give this node its cluster's option stateMachine, and if it has run without that, a new file and lostFile" : ""));
    if (stateHash() != snapshot.stateHash)
        return m_host->failed(which + " made another state than the one that it was taken of");
    if (!restored.from.isEmpty())
        rescueKeptEntries(std::move(former), std::move(formerSessions), snapshot);
    else if (SnapshotPtr amended = m_committed.rescueFromOwnLog(m_raft.log()))
        m_raft.amendSnapshot(std::move(amended));
    m_own.noteHidden(snapshot);
    m_forwarded.recent().skipTo(snapshot.index, snapshot.term);
    m_applied = snapshot.index;
    m_appliedTerm = snapshot.term;
    m_own.answerLateReads();
    m_requests.snapshotRestored();
    m_own.settleOverwritten();
}

// The snapshot has replaced the log, in which there may have been kept entries that were not applied yet. If the leader
// has a later entry of the same term as one of them, it has that one and all before it too (§5.3).
void Replica::rescueKeptEntries(CommittedLog former, SessionTable sessions, const Snapshot& snapshot)
{
    const Log& log = m_replacedLog;
    std::vector<std::pair<Index, Term>> known = m_leaderEntries;
    known.emplace_back(snapshot.index, snapshot.term);
    Index committed = std::max(m_applied, std::min(log.lastIndex(), snapshot.index));
    const auto proves = [&](const auto& entry) { return committed <= entry.first && log.termAt(committed) == entry.second; };
    while (committed > m_applied && std::ranges::none_of(known, proves))
        committed = committed.previous();
    for (Index index = m_applied.next(); index <= committed; index = index.next()) {
        const Entry& entry = *log.at(index);
        if (entry.type == EntryType::Session)
            sessions.apply(index, entry);
        else if (entry.session.isZero() || sessions.meet(index, entry) == SessionTable::Standing::New)
            sessions.keep(index, entry, {});
        else
            former.skip(index);
    }
    if (SnapshotPtr amended = m_committed.rescue(former, log, committed))
        m_raft.amendSnapshot(std::move(amended));
    m_loss = m_committed.lossSince(former, log, committed);
}

} // namespace raft
