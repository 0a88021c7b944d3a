// SPDX-License-Identifier: MIT
// Elections and readmissions when the voters with intact disks are not a majority.
//
// Half of the voters share a node with every majority. So when exactly half are intact, as in a two-node
// cluster that has lost a disk, they still know every term and every committed entry. What remains is to keep
// the other half from acting too. A recovering node of that half proves this, if the intact half answers
// *after* the node was known to be recovering. docs/reference/recovery.md has the whole argument.
//
// With fewer intact voters, a committed entry may be gone, and only ForceRecovery continues.
#include "raftcore/consensus/raft.h"

#include "raftcore/consensus/assertions.h"

#include <algorithm>

namespace raft {

// An uncommitted single-server change may have been overtaken by a majority of the previous voters, which
// half of the new voters need not intersect. The previous voters must then agree too.
Configuration Raft::recoveryConfiguration() const
{
    Configuration both = configuration();
    const std::size_t count = m_configurations.size();
    if (count > 1 && configurationIndex() > m_commitIndex && !both.isJoint() && !m_isForced) {
        if (const Configuration& previous = m_configurations[count - 2].configuration; !previous.isJoint())
            both.outgoing = previous.voters;
    }
    return both;
}

// `intact` gives the answers of nodes with their disks. `recovering` names the nodes that stand aside.
QuorumState Raft::recoveryQuorum(const std::function<std::optional<bool>(const NodeId&)>& intact,
                                 const std::function<bool(const NodeId&)>& recovering) const
{
    const Configuration voters = recoveryConfiguration();
    const QuorumState together = quorumState(
        voters, [&](const NodeId& id) { return recovering(id) ? std::optional(true) : intact(id); });
    if (m_isForced || together == QuorumState::Lost)
        return together;
    const QuorumState half = quorumState(voters, intact, [](std::size_t count) { return (count + 1) / 2; });
    return half == QuorumState::Won ? together : half;
}

// ---------------------------------------------------------------- elections

VoteRejected Raft::voteDenial(bool pre) const
{
    VoteRejected denial{m_currentTerm, leader().value_or(NodeId()), pre};
    if (m_hasForgotten && !m_options.has(OldBehavior::UnsafeRecovery)) {
        denial.rejoining = m_incarnation.value();
        denial.abstains = m_options.mayAbstain;
    }
    return denial;
}

// An abstention counts only in an election that began after this node first saw the sender's number.
void Raft::noteAbstention(Ballot& ballot, const NodeId& from, const VoteRejected& denial)
{
    if (denial.rejoining == 0 || !(denial.abstains || m_isForced))
        return;
    RecoveringPeer& peer = m_recoveringPeers[from];
    if (peer.number != denial.rejoining)
        peer = {denial.rejoining, m_currentTerm};
    if (denial.pre || m_isForced || peer.seenIn < m_currentTerm)
        ballot.abstentions.push_back(from);
}

bool Raft::isAsked(const Ballot& ballot, const NodeId& peer) const
{
    return configuration().isVoter(peer)
        || (!ballot.abstentions.empty() && recoveryConfiguration().isVoter(peer));
}

QuorumState Raft::stateOf(const Ballot& ballot) const
{
    const auto answerOf = [&](const NodeId& voter) { return ballot.answerOf(voter); };
    const QuorumState state = quorumState(configuration(), answerOf, votesNeeded());
    if (state == QuorumState::Won || ballot.abstentions.empty())
        return state;
    const QuorumState withAbstentions = recoveryQuorum(
        answerOf, [&](const NodeId& voter) { return std::ranges::contains(ballot.abstentions, voter); });
    return withAbstentions == QuorumState::Lost ? state : withAbstentions;
}

// ---------------------------------------------------------------- the leader

// Called when the leader has not heard from an intact majority for an election timeout.
Raft::Recovery Raft::recoveryWithoutMajority()
{
    auto& leader = std::get<Leader>(m_role);
    const auto isHeard = [&](const NodeId& id) {
        const Progress* progress = progressOf(id);
        return id == m_options.id || (progress != nullptr && progress->heard);
    };
    const auto isRecovering = [&](const NodeId& id) {
        const Progress* progress = progressOf(id);
        return progress != nullptr && progress->heard && progress->rejoinsWith;
    };
    if (m_options.has(OldBehavior::UnsafeRecovery)
        || quorumState(configuration(), isHeard) != QuorumState::Won)
        return Recovery::Impossible;
    // A changed line may ask for more than a majority, and then no readmission would be enough.
    if (!m_options.has(OldBehavior::UnconfirmedRefusals)
        && quorumState(configuration(), isHeard, needed()) != QuorumState::Won)
        return Recovery::Impossible;
    for (const NodeId& id : recoveryConfiguration().outgoing) {
        if (id != m_options.id && progressOf(id) == nullptr)
            trackLeaver(id);
    }
    const auto isIntact = [&](const NodeId& id) { return isHeard(id) && !isRecovering(id); };
    if (recoveryQuorum(isIntact, isRecovering) != QuorumState::Won)
        return Recovery::Impossible;
    // Until it commits in its term, a leader may be unaware of a predecessor's single-server change.
    leader.readmitsEarly = leader.readmitsEarly || m_log.termAt(m_commitIndex) == m_currentTerm;
    return leader.readmitsEarly ? Recovery::UnderWay : Recovery::NeedsElection;
}

// The entry that a recovering node waits for cannot be committed without that node. It is enough that a
// recovery quorum holds it. Committing still takes a majority, after the readmission.
void Raft::readmitEarly()
{
    auto& leader = std::get<Leader>(m_role);
    Index entry;
    for (const Progress& progress : leader.progress) {
        if (progress.rejoinsWith && !progress.leaving)
            entry = std::max(entry, *progress.rejoinsWith);
    }
    if (!leader.readmitsEarly || entry.isZero())
        return;
    const auto hasCaughtUp = [&](const NodeId& id) {
        const Progress* progress = progressOf(id);
        return progress != nullptr && progress->rejoinsWith && *progress->rejoinsWith <= entry
            && progress->match >= entry;
    };
    const auto holdsEntry = [&](const NodeId& id) { return durableOn(id) >= entry; };
    if (recoveryQuorum(holdsEntry, hasCaughtUp) != QuorumState::Won)
        return;
    RAFT_ASSERT(entry <= m_log.lastIndex());
    for (Progress& progress : leader.progress)
        progress.isReadmittedEarly = progress.isReadmittedEarly || hasCaughtUp(progress.peer);
}

// ---------------------------------------------------------------- accepting the loss

void Raft::forceRecovery(Time now, Effects& out)
{
    if (isStopped())
        return;
    Step forced = beginStep(now, out);
    m_isForced = true;
    if (m_hasForgotten)
        rejoin(forced);
    if (auto* leader = std::get_if<Leader>(&m_role))
        leader->readmitsEarly = true;
    else if (mayCampaign())
        campaign(forced, why::Asked{}, true);
    finishStep(forced);
}

// A commit shows that the cluster works again. A node without a vote led only to hand out its log.
void Raft::endForcedRecovery(Step& step)
{
    if (std::exchange(m_isForced, false) && std::holds_alternative<Leader>(m_role) && !mayCampaign())
        becomeFollower(step, std::nullopt, why::NotMember{configurationIndex()});
}

} // namespace raft
