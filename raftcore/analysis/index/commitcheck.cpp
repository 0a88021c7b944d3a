// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/commitcheck.h"

#include <algorithm>

namespace raft::index {

using namespace trace;

namespace {

constexpr std::uint64_t everyPacket = 1'000'000; // ppm

// Whether a packet rule stops all entries to a follower, or all of its acknowledgments, for good.
bool ruleStops(const fault::PacketRule& rule, const NodeId& from, const NodeId& to, bool isToLeader)
{
    const auto names = [](Party party, const std::vector<NodeId>& listed, const NodeId& node, bool isLeader) {
        return party == Party::Listed ? listed.empty() || std::ranges::count(listed, node) > 0
                                      : party == (isLeader ? Party::Leader : Party::Followers);
    };
    const auto isOfReplication = [isToLeader](std::string_view type) {
        return isToLeader ? type == "append_entries_res" || type == toString(MessageKind::EntriesAccepted)
                          : type == "append_entries" || type == toString(MessageKind::AppendEntries);
    };
    const bool isTotal = rule.ppm >= everyPacket && rule.nth <= 1 && rule.count == 0 && rule.since == Time()
        && rule.until == Time();
    const bool isFatal =
        rule.deed == PacketDeed::Drop || rule.deed == PacketDeed::Corrupt || rule.deed == PacketDeed::Hold;
    return isTotal && isFatal && names(rule.fromParty, rule.from, from, !isToLeader)
        && names(rule.toParty, rule.to, to, isToLeader)
        && (rule.types.empty() || std::ranges::any_of(rule.types, isOfReplication));
}

bool stopsPackets(const Fault& what, const NodeId& from, const NodeId& to, bool isToLeader)
{
    if (const auto* loss = std::get_if<fault::Loss>(&what))
        return loss->ppm >= everyPacket && cuts(fault::Cut{loss->from, loss->to}, from, to);
    if (const auto* corrupt = std::get_if<fault::Corrupt>(&what))
        return corrupt->ppm >= everyPacket && cuts(fault::Cut{corrupt->from, corrupt->to}, from, to);
    if (const auto* rule = std::get_if<fault::PacketRule>(&what))
        return from != to && ruleStops(*rule, from, to, isToLeader);
    return cuts(what, from, to) || holds(what, from, to);
}

} // namespace

CommitCheck::CommitCheck(Nodes nodes, std::vector<const Fault*> faults)
    : m_nodes(std::move(nodes))
    , m_faults(std::move(faults))
{ }

CommitCheck::CommitCheck(const ClusterState& state)
    : m_nodes([&state, common = state.rules()](const NodeId& id) {
        const NodeState* node = state.node(id);
        return node == nullptr ? Node()
                               : Node{node->currentTerm, node->up, node->paused,
                                      node->role == Role::Learner && node->configuration.isVoter(id),
                                      node->ownRules.empty() ? common : state.rulesOf(id)};
    })
{
    for (const ActiveFault& active : state.faults)
        m_faults.push_back(&active.fault);
}

Obstacle CommitCheck::obstacle(const NodeId& leader, const NodeId& voter) const
{
    const Node node = m_nodes(voter);
    const auto isActive = [this](const auto& test) {
        return std::ranges::any_of(m_faults, [&](const Fault* what) { return test(*what); });
    };
    if (!node.up)
        return Obstacle::Down;
    if (node.paused)
        return Obstacle::Paused;
    if (node.hasLostDisk)
        return Obstacle::LostDisk;
    if (isActive([&](const Fault& what) {
            return stopsPackets(what, leader, voter, false) || stopsPackets(what, voter, leader, true);
        }))
        return Obstacle::Link;
    if (node.rules.isOn(voter == leader ? Rule::OwnDiskCounts : Rule::DurableEntries)
        && isActive([&](const Fault& what) {
               return std::holds_alternative<fault::StallDisk>(what) && targetOf(what) == voter;
           }))
        return Obstacle::StalledDisk;
    if (isActive([&](const Fault& what) {
            return (std::holds_alternative<fault::FullDisk>(what)
                    || std::holds_alternative<fault::BrokenDisk>(what))
                && targetOf(what) == voter;
        }))
        return Obstacle::FailingDisk;
    return node.term > m_nodes(leader).term ? Obstacle::LaterTerm : Obstacle::None;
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
    return own.up && !own.paused && isMajority(leader, configuration, [&](const NodeId& voter) {
               return obstacle(leader, voter) == Obstacle::None;
           });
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

bool canCommit(const ClusterState& state, const NodeState& node)
{
    return node.role == Role::Leader && CommitCheck(state).canCommit(node.id, node.configuration);
}

bool reachesMajority(const ClusterState& state, const NodeState& node)
{
    return CommitCheck(state).reachesMajority(node.id, node.configuration);
}

} // namespace raft::index
