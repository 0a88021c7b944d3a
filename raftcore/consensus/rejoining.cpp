// SPDX-License-Identifier: MIT
// After the loss of a disk. Raft rests on disks that keep what they hold: a node that finds an empty one may have voted
// in this very term, and others may count on entries that it acknowledged. So it takes part as if it were still down:
// it follows and fills its disk, but gives no vote, does not campaign, and says in each answer that nothing of it counts.
//
// Its leader commits one entry more without it. From then on a majority of the others has gone on to this term since the
// loss, and whoever was asking for votes before lacks that entry: no old vote and no old acknowledgement can do harm any
// more. When the node holds the entry too, it is told that it is a voter again.
#include "raftcore/consensus/raft.h"

#include "raftcore/consensus/assertions.h"

#include <algorithm>

namespace raft {

// ---------------------------------------------------------------- the node that has forgotten

bool Raft::hasForgotten() const { return m_hasForgotten; }

void Raft::beginRecovery(Time now, Effects& out)
{
    Step step = beginStep(now, out);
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

// These are two steps, because no step of a leader may shorten its log.
void Raft::discardLog(Time now, const NodeId& source, Effects& out)
{
    if (m_log.isEmpty())
        return;
    const why::Conflict conflict{source, m_log.firstIndex(), m_log.at(m_log.firstIndex())->term, m_currentTerm};
    Step resigning = beginStep(now, out);
    m_held.clear(); // these replies speak of the entries
    becomeFollower(resigning, std::nullopt, conflict);
    finishStep(resigning);
    Step discarding = beginStep(now, out);
    truncate(discarding, m_log.firstIndex(), conflict);
    finishStep(discarding);
}

void Raft::rejoin(Step& step)
{
    RAFT_ASSERT(m_hasForgotten);
    RAFT_ASSERT(std::holds_alternative<Follower>(m_role));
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
    // A late answer can mislead the leader about the node's standing. The answer to a later round corrects that.
    const bool isNewer = round > progress.standingSince && !m_options.has(OldBehavior::BlockingRecovery);
    if (rejoining == 0) {
        if (isNewer && progress.readmittedIn == 0) {
            progress.match = Index();
            progress.rejoining = 0;
        } else if (!isReadmitted(progress) || progress.readmittedIn == 0 || round < progress.readmittedIn) {
            return false;
        }
        progress.rejoinsWith.reset();
        progress.ackedRound = 0;
        progress.standingSince = std::get<Leader>(m_role).round;
    } else if (rejoining != progress.rejoining || (isNewer && !progress.rejoinsWith)) {
        if (round < progress.readmittedIn)
            return false;
        progress.match = Index();
        progress.rejoining = rejoining;
        progress.readmittedIn = 0;
        progress.isReadmittedEarly = false;
        progress.rejoinsWith = m_log.lastIndex().next();
        progress.standingSince = std::get<Leader>(m_role).round;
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

// A recovering node counts again only after a commit, so a configuration that needs it for a commit would never make one.
// Returns the recovering node that keeps the leader from changing to `target` now, or null. A change that
// `waitsForNewcomers` asks again when they have caught up, so it may assume that they will answer.
const Progress* Raft::recoveringObstacle(Time now, const Configuration& target, bool waitsForNewcomers) const
{
    const auto& leader = std::get<Leader>(m_role);
    const std::vector<Progress>& peers = leader.progress;
    const auto isAboutToEnd = [&](const Progress& progress) {
        constexpr std::uint64_t patienceRounds = 40;
        return progress.answeredSince(now - 2 * m_options.heartbeatInterval) && leader.round < progress.standingSince + patienceRounds;
    };
    const auto isNewcomer = [&](const NodeId& id) { return target.isVoter(id) && !configuration().isVoter(id); };
    const Progress* recovering = nullptr;
    for (const Progress& progress : peers) {
        if (!progress.rejoinsWith || progress.leaving)
            continue;
        if (recovering == nullptr)
            recovering = &progress;
        if (m_options.has(OldBehavior::BlockingRecovery) || (m_options.finishesRecoveryFirst && isAboutToEnd(progress)) || isNewcomer(progress.peer))
            return recovering;
    }
    if (recovering == nullptr)
        return nullptr;
    const auto counts = [&](const NodeId& id) {
        if (id == m_options.id || (waitsForNewcomers && isNewcomer(id)))
            return true;
        return std::any_of(peers.begin(), peers.end(), [&](const Progress& progress) {
            return progress.peer == id && !progress.rejoinsWith && progress.answeredSince(now - m_options.electionTimeoutMax);
        });
    };
    const bool canCommit = quorumState(configuration(), counts) == QuorumState::Won && quorumState(target, counts) == QuorumState::Won;
    return canCommit ? nullptr : recovering;
}

} // namespace raft
