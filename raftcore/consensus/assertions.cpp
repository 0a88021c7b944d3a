// SPDX-License-Identifier: MIT
// The invariants that a node can check alone, after every step. An embedded node has no safety monitor, so
// these keep a bug or a damaged disk from reaching other nodes. The cost is linear in the number of members.
#include "raftcore/consensus/assertions.h"

#include "raftcore/consensus/raft.h"

namespace raft {

void Raft::noteBroken(const char* condition)
{
    if (m_broken == nullptr)
        m_broken = condition;
}

Raft::Step Raft::beginStep(Time now, Effects& out) const
{
    return {now, out,
            Before{m_currentTerm, m_votedFor, m_commitIndex, m_log.lastIndex(), m_log.termAt(m_commitIndex),
                   m_log.lastTerm(), std::holds_alternative<Leader>(m_role), out.size()}};
}

void Raft::checkStep(Step& step)
{
    checkHistory(step.before);
    checkState();
    if (const auto* leader = std::get_if<Leader>(&m_role))
        checkLeader(*leader);
    if (isStopped())
        step.out.erase(step.out.begin() + static_cast<std::ptrdiff_t>(step.before.effects), step.out.end());
}

// Figures 2 and 3: what no step may take back.
void Raft::checkHistory(const Before& before)
{
    RAFT_ASSERT(m_currentTerm >= before.term);
    if (m_currentTerm == before.term && before.vote)
        RAFT_ASSERT(m_votedFor == before.vote || !m_options.rules.isOn(Rule::OneVoteATerm)
                    || m_options.rules.isOn(Rule::AppendClearsVote));
    RAFT_ASSERT(m_commitIndex >= before.commit);
    if (before.commit >= m_log.baseIndex() && !m_hasDeletedCommitted)
        RAFT_ASSERT(m_log.termAt(before.commit) == before.commitTerm);
    if (before.leads && m_currentTerm == before.term && before.last >= m_log.baseIndex())
        RAFT_ASSERT(m_log.termAt(before.last) == before.lastTerm);
}

void Raft::checkState()
{
    RAFT_ASSERT(m_log.baseIndex() <= m_lastApplied);
    RAFT_ASSERT(m_lastApplied <= m_commitIndex);
    RAFT_ASSERT(m_commitIndex <= m_log.lastIndex() || m_hasDeletedCommitted);
    RAFT_ASSERT(m_log.lastTerm() <= m_currentTerm);
    RAFT_ASSERT(configurationIndex() <= m_log.lastIndex());

    // The snapshot and the log leave no gap between them.
    const Index snapshotIndex = m_snapshot ? m_snapshot->index : Index();
    RAFT_ASSERT(m_log.baseIndex() <= snapshotIndex);
    RAFT_ASSERT(snapshotIndex <= m_lastApplied);

    // The disk has been given everything that the step changed.
    RAFT_ASSERT(!m_termOrVoteChanged && !m_truncateFrom);
    RAFT_ASSERT(m_firstUnwritten == m_log.lastIndex().next());
    RAFT_ASSERT(m_savedForgotten == m_hasForgotten);
    RAFT_ASSERT(m_durability.durableIndex() <= m_log.lastIndex());

    RAFT_ASSERT(!m_hasForgotten || std::holds_alternative<Follower>(m_role));
    if (std::holds_alternative<Candidate>(m_role) || std::holds_alternative<Leader>(m_role))
        RAFT_ASSERT(m_votedFor == m_options.id || !m_options.rules.isOn(Rule::OneVoteATerm)
                    || m_options.rules.isOn(Rule::LeaderStays));
}

void Raft::checkLeader(const Leader& leader)
{
    for (const Progress& progress : leader.progress) {
        RAFT_ASSERT(progress.match < progress.next);
        RAFT_ASSERT(progress.next <= m_log.lastIndex().next());
        RAFT_ASSERT(progress.ackedRound <= leader.round);
        RAFT_ASSERT(progress.inflight.empty() || progress.state == ProgressState::Replicate);
        RAFT_ASSERT(progress.transfer.has_value() == (progress.state == ProgressState::Snapshot));
        RAFT_ASSERT(!progress.transfer || progress.transfer->snapshot->index >= m_log.baseIndex());
        RAFT_ASSERT(!progress.rejoinsWith || progress.rejoining != 0);
    }
}

} // namespace raft
