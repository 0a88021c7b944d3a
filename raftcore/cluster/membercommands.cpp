// SPDX-License-Identifier: MIT
// Members, leadership and snapshots. What comes of a command is observed by the node that was asked.
#include "raftcore/cluster/clustercore.h"
#include "raftcore/cluster/commands/commandtexts.h"
#include "raftcore/cluster/servername.h"

namespace raft::cluster {

// An empty server: it learns from the leader whether, and of what, it is a member.
Result<Ok> ClusterCore::addNode(const NodeId& wanted)
{
    if (m_nodes.size() >= mostNodes)
        return text::badNodeCount(mostNodes);
    const NodeId id = nameOfNew(wanted, m_nodes);
    if (m_nodes.contains(id))
        return text::nodeExists(id);
    if (dataCenters().named(id) != nullptr)
        return text::nameOfDataCenter(id);
    if (const Result<Ok> added = m_world.addServer(id); !added)
        return added;
    m_network.addNode(id);
    m_nodes.emplace(id, std::make_unique<ServerNode>(*this, id));
    m_newcomers.insert(id);
    record(id, trace::AdminGiven{"added", {}, {}, false, {}});
    admitToPartitions(id);
    refreshLinks();
    openDisk(id);
    return Ok{};
}

Result<Ok> ClusterCore::changeMembers(const command::ChangeMembers& command)
{
    ServerNode* node = leader(true);
    if (node == nullptr)
        return text::noLeader();
    Configuration target = Configuration::ofVoters(command.voters);
    target.learners = Configuration::ofVoters(command.learners).voters; // sorted, each once
    for (const NodeId& id : target.members()) {
        if (!m_nodes.contains(id))
            return text::unknownNode(id);
    }
    record(node->id(), trace::AdminGiven{"change-members", {}, target, command.joint, {}});
    const ChangeMembers change{std::move(target), command.joint};
    noteChangeRequest(node->replica->raft(), change);
    node->replica->changeMembers(node->localNow(), change, *node);
    return Ok{};
}

Result<Ok> ClusterCore::abortChange()
{
    ServerNode* node = leader(true);
    if (node == nullptr)
        return text::noLeader();
    record(node->id(), trace::AdminGiven{"abort-change", {}, {}, false, {}});
    node->replica->abortChange(node->localNow(), *node);
    return Ok{};
}

Result<Ok> ClusterCore::transfer(const NodeId& to)
{
    if (!to.isEmpty() && !m_nodes.contains(to))
        return text::unknownNode(to);
    ServerNode* node = leader(true);
    if (node == nullptr)
        return text::noLeader();
    record(node->id(), trace::AdminGiven{"transfer", to.isEmpty() ? std::nullopt : std::optional(to), {}, false, {}});
    node->replica->transfer(node->localNow(), to, *node);
    return Ok{};
}

Result<Ok> ClusterCore::abortTransfer()
{
    ServerNode* node = leader(true);
    if (node == nullptr)
        return text::noLeader();
    if (!node->replica->raft().transferTarget())
        return text::noTransfer(node->id());
    record(node->id(), trace::AdminGiven{"abort-transfer", {}, {}, false, {}});
    node->replica->abortTransfer(node->localNow(), *node);
    return Ok{};
}

Result<Ok> ClusterCore::takeSnapshot(const NodeId& id)
{
    const Result<ServerNode*> found = findRunning(id);
    if (!found)
        return found.error();
    ServerNode& node = *found.value();
    const Raft& raft = node.replica->raft();
    const SnapshotPtr newest = raft.snapshot();
    if (raft.lastApplied() <= (newest ? newest->index : Index()))
        return text::nothingToSnapshot(id);
    record(id, trace::AdminGiven{"snapshot", {}, {}, false, {}});
    node.replica->takeSnapshot(node.localNow(), node);
    return Ok{};
}

Result<Ok> ClusterCore::forgetLeader(const NodeId& id)
{
    const Result<ServerNode*> found = findRunning(id);
    if (!found)
        return found.error();
    ServerNode& node = *found.value();
    if (node.replica->raft().leader().value_or(id) == id)
        return text::noLeaderToForget(id);
    record(id, trace::AdminGiven{"forget-leader", {}, {}, false, {}});
    node.replica->forgetLeader(node.localNow(), node);
    return Ok{};
}

} // namespace raft::cluster
