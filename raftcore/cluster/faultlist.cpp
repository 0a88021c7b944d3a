// SPDX-License-Identifier: MIT
#include "raftcore/cluster/faultlist.h"

#include "raftcore/cluster/packets/packetrules.h"
#include "raftcore/trace/clusterstate.h"

#include <algorithm>

namespace raft::cluster {

namespace {

bool holdsNode(const std::vector<NodeId>& nodes, const NodeId& node)
{
    return nodes.empty() || std::ranges::contains(nodes, node);
}

} // namespace

bool actsOn(const trace::Fault& fault, const NodeId& from, const NodeId& to)
{
    return visitSealed(
        [&](const auto& of) {
            if constexpr (requires { of.groups; })
                return trace::cuts(fault, from, to);
            else if constexpr (requires { of.from; of.to; })
                return from != to && holdsNode(of.from, from) && holdsNode(of.to, to);
            else
                return false;
        },
        fault);
}

trace::FaultId FaultList::add(trace::Fault fault)
{
    m_faults.emplace(++m_last, std::move(fault));
    return m_last;
}

bool FaultList::remove(trace::FaultId id)
{
    m_asked.erase(id);
    m_ends.erase(id);
    return m_faults.erase(id) > 0;
}

void FaultList::rememberAs(trace::FaultId id, const trace::Fault& asked)
{
    if (const auto it = m_faults.find(id); it != m_faults.end() && !(it->second == asked))
        m_asked.emplace(id, asked);
}

const trace::Fault& FaultList::askedAs(trace::FaultId id) const
{
    const auto it = m_asked.find(id);
    return it != m_asked.end() ? it->second : m_faults.at(id);
}

bool FaultList::isRememberedAs(trace::FaultId id, const trace::Fault& asked) const
{
    const auto it = m_asked.find(id);
    return it != m_asked.end() && it->second == asked;
}

std::optional<Time> FaultList::endOf(trace::FaultId id) const
{
    const auto it = m_ends.find(id);
    return it == m_ends.end() ? std::nullopt : std::optional(it->second);
}

const trace::Fault* FaultList::find(trace::FaultId id) const
{
    const auto it = m_faults.find(id);
    return it == m_faults.end() ? nullptr : &it->second;
}

std::vector<trace::FaultId> FaultList::replacedBy(const trace::Fault& fault) const
{
    namespace f = trace::fault;
    std::vector<trace::FaultId> ids;
    if (std::holds_alternative<f::Cut>(fault) || std::holds_alternative<f::Hold>(fault))
        return ids;
    const bool isRule = std::holds_alternative<f::PacketRule>(fault); // the same one counts anew
    for (const auto& [id, other] : m_faults) {
        if (isRule ? other == fault : trace::isSamePlace(fault, other))
            ids.push_back(id);
    }
    return ids;
}

bool FaultList::isCut(const NodeId& from, const NodeId& to) const
{
    return std::any_of(m_faults.begin(), m_faults.end(),
                       [&](const auto& item) { return trace::cuts(item.second, from, to); });
}

bool FaultList::isHeld(const NodeId& from, const NodeId& to) const
{
    return std::any_of(m_faults.begin(), m_faults.end(),
                       [&](const auto& item) { return trace::holds(item.second, from, to); });
}

namespace {

JitterShape toNetwork(const std::optional<trace::DelayShape>& shape)
{
    switch (shape.value_or(trace::DelayShape::Uniform)) {
    case trace::DelayShape::Uniform: return JitterShape::Uniform;
    case trace::DelayShape::Exponential: return JitterShape::Exponential;
    case trace::DelayShape::Normal: return JitterShape::Normal;
    }
    return JitterShape::Uniform;
}

} // namespace

LinkConditions FaultList::conditions(const NodeId& from, const NodeId& to) const
{
    namespace f = trace::fault;
    LinkConditions made = m_base;
    const std::optional<Duration> distance = m_dataCenters.delayOfLink(from, to);
    made.delay = distance.value_or(made.delay);
    for (const auto& [id, fault] : m_faults) {
        if (!actsOn(fault, from, to))
            continue;
        visitSealed(Overloaded{
                       [&](const f::Loss& of) { made.lossPpm = of.ppm; },
                       [&](const f::Burst& of) { made.burst = BurstLoss{of.enterPpm, of.leavePpm, of.ppm}; },
                       [&](const f::Duplicate& of) { made.duplicatePpm = of.ppm; },
                       [&](const f::Delay& of) {
                           made.delay = std::max(of.delay, distance.value_or(of.delay)); // No fault brings data centers closer.
                           made.jitter = of.jitter;
                           made.shape = toNetwork(of.shape);
                       },
                       [&](const f::Offset& of) { made.offset = of.delay; },
                       [&](const f::Reorder& of) { made.reorder = Reordering{of.ppm, of.packets, of.atMost}; },
                       [&](const f::Rate& of) { made.rate = RateLimit{of.perSecond, of.burst, of.queue}; },
                       [&](const f::Corrupt& of) { made.corruptPpm = of.ppm; },
                       [](const auto&) {},
                   },
                   fault);
    }
    return made;
}

Duration FaultList::diskLatency(const NodeId& node, Duration otherwise) const
{
    const auto id = ofNode<trace::fault::SlowDisk>(node);
    return id ? std::max(otherwise, std::get<trace::fault::SlowDisk>(m_faults.at(*id)).latency) : otherwise;
}

void FaultList::applyTo(Network& network, Time now, Fates& out) const
{
    for (const NodeId& from : network.nodes()) {
        for (const NodeId& to : network.nodes()) {
            if (from == to)
                continue;
            network.setConditions(now, from, to, conditions(from, to), out);
            network.setCut(now, from, to, isCut(from, to), out);
            network.setHeld(now, from, to, isHeld(from, to), out);
        }
    }
    for (const std::uint64_t rule : network.rules()) {
        if (!m_faults.contains(rule))
            network.removeRule(now, rule, out);
    }
    for (const auto& [id, fault] : m_faults) {
        if (const auto* rule = std::get_if<trace::fault::PacketRule>(&fault); rule != nullptr && !network.hasRule(id))
            network.addRule(toNetwork(id, *rule));
    }
}

} // namespace raft::cluster
