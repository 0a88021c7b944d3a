// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/commitcheck.h"

#include <algorithm>

namespace raft::index {

using namespace trace;

namespace {

template <class Kind>
bool suffers(const LinkFaults& faults, const NodeId& node)
{
    return std::ranges::any_of(faults.all(), [&](const Fault* what) {
        return std::holds_alternative<Kind>(*what) && targetOf(*what) == node;
    });
}

} // namespace

CommitCheck::CommitCheck(Nodes nodes, LinkFaults faults)
    : m_nodes(std::move(nodes))
    , m_faults(std::move(faults))
{ }

CommitCheck::CommitCheck(const ClusterState& state)
    : m_nodes([&state, common = state.rules()](const NodeId& id) {
        const NodeState* node = state.node(id);
        return node == nullptr ? Node()
                               : Node{node->currentTerm, node->up, node->paused, node->hasLostDisk(),
                                      node->ownRules.empty() ? common : state.rulesOf(id)};
    })
    , m_faults(state, state.t)
{ }

Obstacle CommitCheck::obstacle(const NodeId& leader, const NodeId& voter) const
{
    const Node node = m_nodes(voter);
    if (!node.up)
        return Obstacle::Down;
    if (node.paused)
        return Obstacle::Paused;
    if (node.hasLostDisk)
        return Obstacle::LostDisk;
    if (m_faults.effectOn(leader, voter, MessageKind::AppendEntries).stoppedBy != nullptr
        || m_faults.effectOn(voter, leader, MessageKind::EntriesAccepted).stoppedBy != nullptr)
        return Obstacle::Link;
    if (node.rules.isOn(voter == leader ? Rule::OwnDiskCounts : Rule::DurableEntries)
        && suffers<fault::StallDisk>(m_faults, voter))
        return Obstacle::StalledDisk;
    if (hasFailingDisk(voter))
        return Obstacle::FailingDisk;
    return node.term > m_nodes(leader).term ? Obstacle::LaterTerm : Obstacle::None;
}

bool CommitCheck::hasFailingDisk(const NodeId& node) const
{
    return suffers<fault::FullDisk>(m_faults, node) || suffers<fault::BrokenDisk>(m_faults, node);
}

bool CommitCheck::isMajority(const NodeId& leader, const Configuration& configuration,
                             const std::function<bool(const NodeId&)>& counts) const
{
    const Needed half = [](std::size_t voters) { return std::max<std::size_t>(voters / 2, 1); };
    const Needed needed = m_nodes(leader).rules.isOn(Rule::StrictMajority) ? majorityOf : half;
    // Another program's log may not reveal its voters.
    return configuration.voters.empty() || quorumState(configuration, counts, needed) == QuorumState::Won;
}

bool CommitCheck::canCommit(const NodeId& leader, const Configuration& configuration) const
{
    const Node own = m_nodes(leader);
    return own.up && !own.paused && !hasFailingDisk(leader)
        && isMajority(leader, configuration,
                      [&](const NodeId& voter) { return obstacle(leader, voter) == Obstacle::None; });
}

bool CommitCheck::reaches(const NodeId& node, const NodeId& voter) const
{
    const Obstacle found = obstacle(node, voter);
    return node == voter || found == Obstacle::None || found > Obstacle::Link;
}

bool CommitCheck::reachesMajority(const NodeId& node, const Configuration& configuration) const
{
    return isMajority(node, configuration, [&](const NodeId& voter) { return reaches(node, voter); });
}

Configuration configurationNeeded(const NodeState& leader, const std::function<bool(const NodeId&)>& answers)
{
    Configuration needed = leader.configuration;
    const auto willHold = [&](const NodeId& voter) {
        const auto known = std::ranges::find(leader.progress, voter, &ProgressView::peer);
        return answers(voter)
            || (known != leader.progress.end() && known->match >= leader.configurationIndex
                && leader.log.termAt(known->match) == leader.currentTerm);
    };
    if (quorumState(needed, answers) != QuorumState::Won && quorumState(needed, willHold) == QuorumState::Won)
        needed.outgoing.clear();
    return needed;
}

bool canCommit(const ClusterState& state, const NodeState& node)
{
    if (node.role != Role::Leader)
        return false;
    const CommitCheck check(state);
    const auto answers = [&](const NodeId& voter) {
        return check.obstacle(node.id, voter) == Obstacle::None;
    };
    return check.canCommit(
        node.id, node.configuration.isJoint() ? configurationNeeded(node, answers) : node.configuration);
}

bool reachesMajority(const ClusterState& state, const NodeState& node)
{
    return CommitCheck(state).reachesMajority(node.id, node.configuration);
}

} // namespace raft::index
