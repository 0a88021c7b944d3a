// SPDX-License-Identifier: MIT
#include "tests/raftcore/consensus/statedigest.h"

#include <algorithm>
#include <stdexcept>

namespace raft {

void StateDigest::add(const Progress& progress)
{
    addAll(progress.peer, progress.next, progress.match, static_cast<std::uint64_t>(progress.state),
           progress.probeSent, progress.inflight, progress.heard, progress.heardAt.has_value(),
           progress.matchedIn, progress.rejoinsWith, progress.rejoining, progress.readmittedIn,
           progress.standingSince, progress.isReadmittedEarly, progress.leaving, progress.leavingSince,
           progress.leaving ? progress.ackedRound : 0);
}

void StateDigest::add(const RaftMessage& message)
{
    addAll(message.index(), termOf(message));
    std::visit(
        Overloaded{
            [this](const RequestVote& m) { addAll(m.lastLogIndex, m.lastLogTerm); },
            [](const VoteAccepted&) { },
            [this](const VoteRejected& m) { addAll(m.rejoining, m.abstains); },
            [this](const AppendEntries& m) {
                addAll(m.prevLogIndex, m.prevLogTerm, m.entries, m.leaderCommit, m.round, m.readmits);
            },
            [this](const EntriesAccepted& m) { addAll(m.prevLogIndex, m.matchIndex, m.round, m.rejoining); },
            [this](const EntriesRejected& m) {
                addAll(m.prevLogIndex, m.conflictIndex, m.conflictTerm, m.round, m.rejoining);
            },
            [](const auto&) { throw std::logic_error("the search does not know this message"); },
        },
        message);
}

void StateDigest::add(const Raft& raft)
{
    addAll(raft.id(), raft.m_incarnation, raft.m_hasForgotten, raft.m_options.mayAbstain, raft.m_currentTerm,
           raft.m_votedFor, raft.m_commitIndex, raft.m_log.slice(Index(1), raft.m_log.lastIndex()),
           raft.m_role.index());
    for (const auto& [id, peer] : raft.m_recoveringPeers)
        addAll(id, peer.number, peer.seenIn);
    if (const auto* candidate = std::get_if<Candidate>(&raft.m_role)) {
        for (const NodeId& id : raft.recoveryConfiguration().members())
            addAll(candidate->answerOf(id), std::ranges::count(candidate->abstentions, id) > 0);
    } else if (const auto* leader = std::get_if<Leader>(&raft.m_role)) {
        addAll(leader->progress, leader->round, leader->readmitsEarly);
        if (leader->change)
            addAll(leader->change->target.voters, leader->change->joint, leader->change->newcomers);
    }
}

} // namespace raft
