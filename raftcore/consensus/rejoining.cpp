// SPDX-License-Identifier: MIT
// After the loss of a disk. Raft rests on disks that keep what they hold: a node that finds an empty one may have voted
// in this very term, and others may count on entries that it acknowledged. So it takes part as if it were still down:
// it follows and fills its disk, but gives no vote, does not campaign, and says in each answer that nothing of it counts.
//
// Its leader commits one entry more without it. From then on a majority of the others has gone on to this term since the
// loss, and whoever was asking for votes before lacks that entry: no old vote and no old acknowledgement can do harm any
// more. When the node holds the entry too, it is told that it is a voter again.
#include "raftcore/consensus/raft.h"

#include <algorithm>

namespace raft {

// ---------------------------------------------------------------- the node that has forgotten

bool Raft::hasForgotten() const { return m_hasForgotten; }

void Raft::beginRecovery(Time now, Effects& out)
{
    Step step{now, out};
    const Role before = role();
    m_hasForgotten = true;
    m_isForced = false;
    m_held.clear(); // these replies were made as an intact node's
    if (!std::holds_alternative<Follower>(m_role))
        becomeFollower(step, std::nullopt, why::DiskReplaced{});
    else if (role() != before)
        out.emplace_back(RoleChanged{before, role(), m_currentTerm, why::DiskReplaced{}});
    out.emplace_back(SetTimer{Timer::Election, std::nullopt});
    finishStep(step);
}

void Raft::rejoin(Step& step)
{
    const Role before = role();
    m_hasForgotten = false;
    if (role() != before)
        step.out.emplace_back(RoleChanged{before, role(), m_currentTerm, why::DiskReplaced{m_log.lastIndex()}});
    armElectionTimer(step);
}

// ---------------------------------------------------------------- its leader

// What a follower's answers are worth: one that is rejoining begins anew, and what it said meanwhile confirms nothing.
// False for an answer that says what is past: from before it was readmitted, or from the disk that is gone.
bool Raft::noteStanding(Progress& progress, std::uint64_t round, std::uint64_t rejoining) const
{
    if (rejoining == 0 && !progress.rejoinsWith)
        return true;
    if (rejoining == 0) {
        if (!isReadmitted(progress) || progress.readmittedIn == 0 || round < progress.readmittedIn)
            return false;
        progress.rejoinsWith.reset();
        progress.ackedRound = 0;
    } else if (rejoining != progress.rejoining) {
        if (round < progress.readmittedIn)
            return false;
        progress.match = Index();
        progress.rejoining = rejoining;
        progress.readmittedIn = 0;
        progress.isReadmittedEarly = false;
        progress.rejoinsWith = m_log.lastIndex().next();
    }
    return progress.rejoinsWith || rejoining == 0;
}

bool Raft::isReadmitted(const Progress& progress) const
{
    return progress.rejoinsWith && (progress.isReadmittedEarly || *progress.rejoinsWith <= std::min(m_commitIndex, progress.match));
}

// One that does not say that it lost its disk may have lost entries all the same. Whoever was asked after its match was
// known, and does not hold it, has it no more: it is sent everything anew. (A late answer speaks of an earlier round.)
void Raft::noteLoss(Progress& progress, const EntriesRejected& reply)
{
    if (progress.state != ProgressState::Snapshot && reply.prevLogIndex <= progress.match && reply.round > progress.matchedIn)
        progress.match = Index();
}

// In a cluster in which nothing happens there would be no such entry.
void Raft::letRejoin(Step& step)
{
    readmitEarly();
    const auto& leader = std::get<Leader>(m_role);
    const bool isWaited = std::any_of(leader.progress.begin(), leader.progress.end(), [this](const Progress& progress) {
        return !progress.leaving && progress.rejoinsWith > m_log.lastIndex();
    });
    if (!isWaited || leader.transfer)
        return;
    appendNoOp(step);
    replicate(step);
}

} // namespace raft
