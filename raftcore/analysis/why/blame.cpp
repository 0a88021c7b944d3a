// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/blame.h"

#include "raftcore/cluster/packets/packetrules.h"
#include "raftcore/trace/clusterstate.h"

#include <algorithm>

namespace ui {

using namespace raft;
using namespace raft::trace;

namespace {

Parties partiesAt(const raft::index::Timeline& timeline, const raft::index::Departure& packet)
{
    const Time time(packet.sentAt);
    Parties parties;
    const auto& claims = timeline.leadership().claims();
    const auto later = std::partition_point(claims.begin(), claims.end(),
                                            [time](const auto& claim) { return claim.from <= time; });
    if (later != claims.begin())
        parties.leader = std::prev(later)->leader;
    std::vector<NodeId> nodes;
    for (const auto& life : timeline.nodes()) {
        if (life.spans[raft::index::Timeline::spanAt(life, time)].standing != raft::index::Standing::Absent)
            nodes.push_back(life.id);
    }
    for (const auto& span : timeline.faults()) {
        if (const auto* partition = std::get_if<fault::Partition>(&span.fault);
            partition && span.actsAt(packet.sentN))
            raft::cluster::setSides(parties, *partition, nodes);
    }
    return parties;
}

bool killsWith(const Fault& fault, LossCause cause)
{
    if (std::holds_alternative<fault::Cut>(fault) || std::holds_alternative<fault::Partition>(fault))
        return cause == LossCause::Cut || cause == LossCause::CutInFlight;
    if (std::holds_alternative<fault::Loss>(fault) || std::holds_alternative<fault::Burst>(fault))
        return cause == LossCause::Loss;
    if (std::holds_alternative<fault::Corrupt>(fault))
        return cause == LossCause::Corrupt;
    if (std::holds_alternative<fault::Rate>(fault))
        return cause == LossCause::QueueFull;
    if (const auto* rule = std::get_if<fault::PacketRule>(&fault))
        return (rule->deed == PacketDeed::Drop && cause == LossCause::Rule)
            || (rule->deed == PacketDeed::Corrupt && cause == LossCause::Corrupt);
    if (std::holds_alternative<fault::Down>(fault))
        return cause == LossCause::ReceiverDown;
    return std::holds_alternative<fault::Pause>(fault) && cause == LossCause::InboxFull;
}

} // namespace

bool covers(const Fault& fault, const NodeId& from, const NodeId& to)
{
    const auto has = [](const std::vector<NodeId>& list, const NodeId& node) {
        return list.empty() || std::find(list.begin(), list.end(), node) != list.end();
    };
    return visitSealed(
        [&](const auto& kind) {
            if constexpr (requires { has(kind.from, from); })
                return has(kind.from, from) && has(kind.to, to);
            else
                return cuts(fault, from, to);
        },
        fault);
}

bool appliesTo(const raft::index::RunIndex& run, const Fault& fault, const raft::index::Packet& packet)
{
    const NodeId& from = run.timeline().nodes()[packet.from].id;
    const NodeId& to = run.timeline().nodes()[packet.to].id;
    if (const auto* rule = std::get_if<fault::PacketRule>(&fault))
        return fits(raft::cluster::toNetwork(0, *rule), Time(packet.sentAt), from, to, packet.kind,
                    partiesAt(run.timeline(), packet));
    return targetOf(fault) == to || covers(fault, from, to);
}

bool explainsLoss(const raft::index::RunIndex& run, const Fault& fault, const raft::index::Packet& packet)
{
    return killsWith(fault, packet.cause) && appliesTo(run, fault, packet);
}

} // namespace ui
