// SPDX-License-Identifier: MIT
// What the operator of a cluster does about lost disks (docs/reference/recovery.md). The nodes decide everything else.
#include "raftcore/cluster/lostdisks.h"

#include "raftcore/text/text.h"

namespace raft::cluster {

// A node that has ever run may have made promises, so its empty disk is marked as a replacement.
bool ClusterCore::mustRecover(const ServerNode& node) const
{
    const bool hasRun = !node.incarnation.isZero() || node.wasRefused;
    return hasRun && (!has(OldBehavior::UnsafeRecovery) || legacyOthersSuffice(node));
}

// Recordings without `recoveryFrom` let a wiped node vote at once where this guess was false. That can lose
// writes, and serves only to replay them.
bool ClusterCore::legacyOthersSuffice(const ServerNode& wiped) const
{
    const Configuration* latest = &m_options.replica.raft.bootstrap;
    Index latestIndex;
    for (const auto& [id, other] : m_nodes) {
        if (other->isUp() && other->replica->raft().configurationIndex() > latestIndex) {
            latest = &other->replica->raft().configuration();
            latestIndex = other->replica->raft().configurationIndex();
        }
    }
    const auto isIntact = [&](const NodeId& voter) { return voter != wiped.id() && hasIntactDisk(voter); };
    return quorumState(*latest, isIntact) == QuorumState::Won;
}

bool ClusterCore::hasIntactDisk(const NodeId& id) const
{
    const ServerNode* found = node(id);
    return found != nullptr && !(found->isUp() ? found->replica->raft().hasForgotten() : found->hasForgotten);
}

// Half of an even number of voters can commit a single-server change without the other half ever hearing of
// it. An operator who requested one must therefore start replacement nodes with abstentions off.
void ClusterCore::noteChangeRequest(const Raft& leading, const ChangeMembers& change)
{
    const std::size_t before = leading.configuration().voters.size();
    const std::size_t after = change.target.voters.size();
    const bool isDirect = !change.joint || !leading.rules().isOn(Rule::JointConsensus);
    if (isDirect && before % 2 == 0 && (after == before + 1 || after + 1 == before))
        m_options.replica.raft.mayAbstain = false;
}

// Among equal logs, an intact disk has seen more terms, and a voter can stay leader.
NodeId ClusterCore::nodeWithBestLog() const
{
    const auto rank = [](const Raft& of) {
        return std::tuple(of.log().lastTerm(), of.log().lastIndex(), of.role() == Role::Leader,
                          of.configuration().isVoter(of.id()), !of.hasForgotten());
    };
    const Raft* best = nullptr;
    for (const auto& [id, each] : m_nodes) {
        if (each->isRunning() && (best == nullptr || rank(each->replica->raft()) > rank(*best)))
            best = &each->replica->raft();
    }
    return best != nullptr ? best->id() : m_nodes.begin()->first;
}

Result<Ok> ClusterCore::forceRecovery(const NodeId& wanted)
{
    const Result<ServerNode*> found = findRunning(wanted.isEmpty() ? nodeWithBestLog() : wanted);
    if (!found)
        return found.error();
    ServerNode& survivor = *found.value();
    const Configuration& voters = survivor.replica->raft().configuration();
    const auto isIntact = [this](const NodeId& id) { return hasIntactDisk(id); };
    const auto isRunning = [this](const NodeId& id) { return node(id) != nullptr && node(id)->isRunning(); };
    Text refusal;
    if (!survivor.replica->raft().hasForgotten() && quorumState(voters, isIntact) == QuorumState::Won) {
        refusal = translate("Cluster",
                            "Force recovery is not needed: a majority of the voters still have their disks.");
    } else if (quorumState(voters, isRunning) != QuorumState::Won) {
        refusal = translate("Cluster",
                            "Force recovery needs a majority of the voters running. Restart them first.");
    }
    if (!refusal.isEmpty())
        return Error{refusal.toStdString()};
    record(survivor.id(), trace::AdminGiven{"force-recovery", {}, {}, false, {}});
    survivor.replica->forceRecovery(survivor.localNow(), survivor);
    return Ok{};
}

// The survivor may use a term again, and Raft would then take the old entries for the new ones. Nobody can see the log
// of a node that is down, so it loses its disk in any case.
std::vector<Command> commandsAfterForcing(const ClusterCore& cluster, const Raft& survivor)
{
    const Log& forced = survivor.log();
    const auto isPartOfForced = [&forced](const Log& log) {
        return log.lastIndex() < forced.baseIndex() ? log.lastTerm() <= forced.baseTerm()
                                                    : forced.termAt(log.lastIndex()) == log.lastTerm();
    };
    std::vector<Command> commands;
    for (const NodeId& id : cluster.nodeIds()) {
        const ServerNode& node = *cluster.node(id);
        if (node.replica ? isPartOfForced(node.replica->raft().log()) : node.incarnation.isZero())
            continue;
        commands.emplace_back(command::Inflict{trace::fault::Wipe{id}});
        if (node.isUp())
            commands.emplace_back(command::StartNode{id});
    }
    return commands;
}

} // namespace raft::cluster
