// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/blame.h"

#include "raftcore/analysis/index/linkeffect.h"
#include "raftcore/cluster/faultlist.h"

#include <algorithm>

namespace ui {

using namespace raft;
using namespace raft::trace;

namespace {

raft::index::LinkFaults faultsAt(const raft::index::Timeline& timeline, const raft::index::Departure& packet)
{
    const Time time(packet.sentAt);
    std::optional<NodeId> leader;
    const auto& claims = timeline.leadership().claims();
    const auto later = std::partition_point(claims.begin(), claims.end(),
                                            [time](const auto& claim) { return claim.from <= time; });
    if (later != claims.begin())
        leader = std::prev(later)->leader;
    std::vector<NodeId> nodes;
    for (const auto& life : timeline.nodes()) {
        if (life.spans[raft::index::Timeline::spanAt(life, time)].standing != raft::index::Standing::Absent)
            nodes.push_back(life.id);
    }
    std::vector<const Fault*> faults;
    for (const auto& span : timeline.faults()) {
        if (span.actsAt(packet.sentN))
            faults.push_back(&span.fault);
    }
    return {std::move(faults), nodes, leader, time};
}

} // namespace

bool appliesTo(const raft::index::RunIndex& run, const Fault& fault, const raft::index::Packet& packet)
{
    const NodeId& from = run.timeline().nodes()[packet.from].id;
    const NodeId& to = run.timeline().nodes()[packet.to].id;
    // Only a rule depends on who led and on the other faults, which take a while to look up.
    if (std::holds_alternative<fault::PacketRule>(fault))
        return faultsAt(run.timeline(), packet).selects(fault, from, to, packet.kind);
    return targetOf(fault) == to || raft::cluster::actsOn(fault, from, to);
}

bool explainsLoss(const raft::index::RunIndex& run, const Fault& fault, const raft::index::Packet& packet)
{
    return raft::index::losesPackets(fault, packet.cause) && appliesTo(run, fault, packet);
}

} // namespace ui
