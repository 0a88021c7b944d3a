// SPDX-License-Identifier: MIT
#include "raftcore/cluster/clustercore.h"
#include "raftcore/cluster/commands/commandtexts.h"
#include "raftcore/cluster/packets/linkfaultcheck.h"
#include "raftcore/cluster/packets/packetrules.h"

#include <algorithm>

// What a person does to the network: faults of links, and single packets by hand.
namespace raft::cluster {

namespace {

// Who stands in no group is alone; the trace says so.
trace::Fault withEverybody(trace::Fault fault, const std::vector<NodeId>& nodes)
{
    auto* partition = std::get_if<trace::fault::Partition>(&fault);
    for (const NodeId& node : partition != nullptr ? nodes : std::vector<NodeId>()) {
        const auto holds = [&node](const std::vector<NodeId>& group) { return std::ranges::contains(group, node); };
        if (std::none_of(partition->groups.begin(), partition->groups.end(), holds))
            partition->groups.push_back({node});
    }
    return fault;
}

} // namespace

// A server that comes into a parted network stands on the largest side: else it would be alone, and nobody has said so.
void ClusterCore::admitToPartitions(const NodeId& node)
{
    const FaultList::Map faults = m_faults.all();
    for (const auto& [id, fault] : faults) {
        const auto* partition = std::get_if<trace::fault::Partition>(&fault);
        if (partition == nullptr)
            continue;
        trace::fault::Partition wider = *partition;
        const auto largest = std::max_element(wider.groups.begin(), wider.groups.end(), [](const auto& a, const auto& b) { return a.size() < b.size(); });
        if (largest->size() > 1)
            largest->push_back(node);
        else // everybody is alone
            wider.groups.push_back({node});
        const trace::Fault asked = m_faults.askedAs(id);
        const std::optional<Time> end = m_faults.endOf(id);
        endFault(id);
        const trace::FaultId next = beginFault(std::move(wider));
        m_faults.rememberAs(next, asked);
        if (end)
            endFaultAt(next, *end);
    }
}

Result<Ok> ClusterCore::inflictOnLinks(const trace::Fault& asked)
{
    if (const Result<Ok> sound = checkLinkFault(asked, nodeIds(), now()); !sound)
        return sound;
    const trace::Fault fault = withEverybody(asked, nodeIds());
    for (const trace::FaultId former : m_faults.replacedBy(fault))
        endFault(former);
    const trace::FaultId id = beginFault(fault);
    refreshLinks();
    if (const auto* rule = std::get_if<trace::fault::PacketRule>(&fault); rule != nullptr && rule->until != Time{})
        m_queue.add(rule->until, item::FaultOver{id});
    return Ok{};
}

bool ClusterCore::handle(const item::FaultOver& over)
{
    if (m_faults.find(over.id) != nullptr)
        (void)heal(over.id);
    return false;
}

// Who leads is the leader of the highest term, though it may be paused; the sides are those of the latest partition.
Parties ClusterCore::parties()
{
    Parties parties;
    if (const ServerNode* leading = leader(false))
        parties.leader = leading->id();
    for (const auto& [id, fault] : m_faults.all()) {
        if (const auto* partition = std::get_if<trace::fault::Partition>(&fault))
            setSides(parties, *partition, nodeIds());
    }
    return parties;
}

void ClusterCore::releasePackets()
{
    Fates fates;
    m_network.releaseAll(now(), fates);
    carryOutFates(fates, nullptr);
}

Result<Ok> ClusterCore::handlePacket(const command::HandlePacket& command)
{
    using What = command::HandlePacket::What;
    const PacketId id{command.packet, command.copies};
    const auto flight = m_network.inFlight().find(id);
    if (flight == m_network.inFlight().end())
        return text::packetHasEnded();
    if (flight->second.handedOver && command.what != What::Drop)
        return text::packetHasArrived();
    Fates fates;
    switch (command.what) {
    case What::Drop:
        m_network.lose(id, LossCause::ByHand, fates);
        break;
    case What::DeliverNow:
        m_network.deliverNow(now(), id, fates);
        break;
    case What::Duplicate:
        m_network.duplicate(now(), id, fates);
        break;
    case What::Hold:
        m_network.hold(id, fates);
        break;
    case What::Release:
        if (flight->second.waits == Network::Waits::No && flight->second.place != PacketPlace::Gate)
            return text::packetIsNotHeld();
        m_network.release(now(), id, fates);
        break;
    case What::Reorder:
        if (command.packets < 1 || command.packets > Network::mostPassing || command.atMost <= Duration::zero() ||
            command.atMost > LinkConditions::longestDelay)
            return text::badReordering(Network::mostPassing);
        m_network.reorder(now(), id, command.packets, command.atMost, fates);
        break;
    }
    carryOutFates(fates, nullptr);
    return Ok{};
}

Result<Ok> ClusterCore::replayPacket(PacketId id)
{
    const std::optional<World::Recalled> old = m_world.recall(id);
    if (!old)
        return text::packetIsForgotten();
    Fates fates;
    m_network.replay(now(), id, old->from, old->to, fates);
    if (fates.empty())
        return text::packetIsForgotten(); // it has been copied too often
    if (!m_network.inFlight().contains(id))
        m_replayed = old;
    carryOutFates(fates, nullptr);
    m_replayed.reset();
    return Ok{};
}

} // namespace raft::cluster
