// SPDX-License-Identifier: MIT
// How trimmed entries leave an embedded node's file, and what its backups hold.
#include "raftcore/node/embedded/embeddednode.h"
#include "raftcore/node/embedded/exceptions.h"

#include <algorithm>
#include <utility>

namespace raft {

namespace {

// A snapshot writes the state and all kept entries again. Between two that only trims ask for, the node pauses a second
// for each megabyte, so a program that trims all the time costs its disk a fixed rate.
Duration pauseBeforeErasure(const Replica& replica)
{
    constexpr std::uint64_t bytesOfAnyWrite = 50'000;
    const SnapshotPtr newest = replica.raft().snapshot();
    const std::uint64_t stateBytes = newest ? newest->data.size() - archiveOf(newest->data).size() : 0;
    return Duration(
        static_cast<Duration::rep>(bytesOfAnyWrite + stateBytes + replica.committed().keptBytes()));
}

} // namespace

// A trimmed entry is in Raft's log or in the snapshot. The next snapshot leaves it out, and lets Raft compact it.
void EmbeddedNode::eraseTrimmed()
{
    const CommittedLog& log = m_replica->committed();
    if (log.storedTrim() < log.appliedTrim() && !m_isMakingSnapshot
        && (m_shutDown || !m_erasedAt || m_now >= *m_erasedAt + pauseBeforeErasure(*m_replica))) {
        m_erasedAt = m_now;
        m_replica->takeSnapshot(m_now, *this);
    }
    const Index erased = std::min(log.storedTrim(), m_replica->raft().log().baseIndex());
    if (std::exchange(m_erased, erased) < erased)
        m_io.scrub();
}

// The files of a stopped node may be copied as a backup.
void EmbeddedNode::prepareShutDown(std::function<void()> ready)
{
    if (!isAlive())
        return ready();
    constexpr int megabytesPerSecond = 10; // which any working disk manages
    const Duration patience = m_options.requestTimeout + pauseBeforeErasure(*m_replica) / megabytesPerSecond;
    m_shutDown = {m_replica->committed().appliedTrim(), readClock() + patience, std::move(ready)};
    wake();
}

void EmbeddedNode::reviewShutDown()
{
    if (m_shutDown && (!isAlive() || m_erased >= m_shutDown->trimmed || m_now >= m_shutDown->deadline))
        std::exchange(m_shutDown, std::nullopt)->ready();
}

// The backup comes from memory, so it needs no file. Its own snapshot has the state's hash, by which a restore knows the
// state machine.
Result<std::function<storage::Contents()>> EmbeddedNode::backUpLater() const
{
    const Raft& raft = m_replica->raft();
    const std::optional<MakeSnapshot> next = m_choice->allowsSnapshots() ? raft.nextSnapshot() : std::nullopt;
    std::function<SnapshotPtr()> makeSnapshot = [newest = raft.snapshot()] { return newest; };
    if (const auto thrown =
            next ? exceptionOf([&] { makeSnapshot = m_replica->snapshotLater(*next); }) : std::nullopt)
        return Error{OperatorLog::threw(*thrown)};
    const Log& log = raft.log();
    const Index end = next ? next->index : raft.snapshot() ? raft.snapshot()->index : Index();
    Log rest = copyForThread(log, end, log.lastIndex(), *log.termAt(end));
    storage::Contents contents{
        .restored = {m_incarnation, raft.currentTerm(), raft.votedFor(), Index(), std::move(rest), {}},
        .diskId = m_diskId,
        .remarks = {},
        .notes = Roster::notesForBackup(m_peers->roster().notes())};
    return std::function<storage::Contents()>(
        [contents = std::move(contents), makeSnapshot = std::move(makeSnapshot)] {
            storage::Contents whole = contents;
            whole.restored.snapshot = makeSnapshot();
            return whole;
        });
}

} // namespace raft
