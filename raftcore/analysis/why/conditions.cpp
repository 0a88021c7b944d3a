// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/conditions.h"

#include "raftcore/analysis/why/recovery.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

double shareOf(std::uint64_t ppm)
{
    return static_cast<double>(ppm) / 1e6;
}

Parties partiesOf(const ClusterState& state)
{
    std::vector<NodeId> nodes;
    nodes.reserve(state.nodes.size());
    for (const NodeState& node : state.nodes)
        nodes.push_back(node.id);
    Parties parties;
    if (const NodeState* leader = state.leader())
        parties.leader = leader->id;
    for (const ActiveFault& active : state.faults) {
        if (const auto* partition = std::get_if<fault::Partition>(&active.fault))
            cluster::setSides(parties, *partition, nodes);
    }
    return parties;
}

// A reordered packet waits until enough others, which are not waiting themselves, have passed it.
Wait overtaking(double share, std::uint64_t packets, Wait atMost, Wait interval)
{
    return share >= 1 ? atMost
                      : share * std::min(atMost, interval * static_cast<double>(packets) / (1 - share));
}

} // namespace

bool disturbs(const ClusterState& state, const Fault& fault, const LinkRef& link)
{
    if (const auto* rule = std::get_if<fault::PacketRule>(&fault)) {
        PacketRule anyKind = cluster::toNetwork(0, *rule);
        anyKind.kinds = 0;
        return rule->deed != PacketDeed::Duplicate
            && fits(anyKind, state.t, link.from, link.to, MessageKind::Heartbeat, partiesOf(state));
    }
    return !std::holds_alternative<fault::Duplicate>(fault) && covers(fault, link.from, link.to);
}

bool isStopped(const ClusterState& state, const LinkRef& link, MessageKind kind)
{
    const auto stops = [&](const ActiveFault& active) {
        if (const auto* corrupt = std::get_if<fault::Corrupt>(&active.fault))
            return shareOf(corrupt->ppm) >= 1 && covers(active.fault, link.from, link.to);
        const auto* rule = std::get_if<fault::PacketRule>(&active.fault);
        if (rule == nullptr || shareOf(rule->ppm) < 1 || rule->nth > 1 || rule->count != 0)
            return false;
        Parties parties = partiesOf(state);
        parties.leader = kind == MessageKind::EntriesAccepted ? link.to : link.from;
        return (rule->deed == PacketDeed::Drop || rule->deed == PacketDeed::Corrupt
                || rule->deed == PacketDeed::Hold)
            && fits(cluster::toNetwork(0, *rule), state.t, link.from, link.to, kind, parties);
    };
    return blockOf(state, link.from, link.to) != nullptr || std::ranges::any_of(state.faults, stops);
}

Conditions::Conditions(const Evidence& evidence, const std::vector<Suspect>& suspects)
    : acts(suspects.size())
    , now(evidence.state.t)
    , allowsAbstention(mayAbstain(evidence.state))
    , m_evidence(evidence)
    , m_suspects(suspects)
    , m_places(evidence.state.nodes.size() * evidence.state.nodes.size())
    , m_parties(partiesOf(evidence.state))
{
    const ClusterState& state = evidence.state;
    for (std::size_t i = 0; i < suspects.size(); ++i) {
        const auto target = targetOf(suspects[i].fault);
        for (const Node& from : state.nodes) {
            for (const Node& to : state.nodes) {
                if (&from == &to ? target == from.id : !target && covers(suspects[i].fault, from.id, to.id))
                    m_places[placeOf(from, to)].suspects.push_back(i);
            }
        }
    }
    for (const auto& [id, packet] : state.inFlight) {
        const Node* to = state.node(packet.to);
        const Node* from = packet.where == PacketPlace::Inbox ? to : state.node(packet.from);
        if (from && to)
            ++m_places[placeOf(*from, *to)].queued;
    }
}

std::size_t Conditions::placeOf(const Node& from, const Node& to) const
{
    const std::vector<Node>& nodes = m_evidence.state.nodes;
    return static_cast<std::size_t>((&from - nodes.data()) * std::ssize(nodes) + (&to - nodes.data()));
}

// As in the network, the newest fault of a kind is the one that counts.
template <class Kind>
const Kind* Conditions::newest(const Node& from, const Node& to) const
{
    const Kind* found = nullptr;
    for (const std::size_t i : m_places[placeOf(from, to)].suspects) {
        if (const auto* fault = acts[i] ? std::get_if<Kind>(&m_suspects[i].fault) : nullptr)
            found = fault;
    }
    return found;
}

bool Conditions::isRunning(const Node& node) const
{
    return !newest<fault::Down>(node, node) && !newest<fault::Pause>(node, node);
}

bool Conditions::hasDisk(const Node& node) const
{
    return !newest<fault::Wipe>(node, node);
}

bool Conditions::isTimerHeld(const Node& node) const
{
    return newest<fault::HoldTimer>(node, node) != nullptr;
}

double Conditions::clockRate(const Node& node) const
{
    const auto* drift = newest<fault::Drift>(node, node);
    return drift && drift->ratePpm > 0 ? shareOf(drift->ratePpm) : 1;
}

Wait Conditions::handling(const Node& node) const
{
    const auto* slow = newest<fault::SlowNode>(node, node);
    return slow ? slow->latency * (1 + m_places[placeOf(node, node)].queued) : Wait();
}

Wait Conditions::write(const Node& node) const
{
    if (newest<fault::StallDisk>(node, node) || newest<fault::FullDisk>(node, node)
        || newest<fault::BrokenDisk>(node, node))
        return never;
    const auto* slow = newest<fault::LyingDisk>(node, node) ? nullptr : newest<fault::SlowDisk>(node, node);
    return std::max(m_evidence.store.header().diskLatency, slow ? slow->latency : Duration())
        + handling(node);
}

Wait Conditions::heartbeatInterval(const Node& node) const
{
    return m_evidence.state.tuningOf(node.id).heartbeatInterval / clockRate(node) + handling(node);
}

Wait Conditions::shortestTimeout(const Node& node) const
{
    return m_evidence.state.tuningOf(node.id).electionTimeoutMin / clockRate(node);
}

void Conditions::applyRules(const Node& from, const Node& to, MessageKind kind, Leg& result) const
{
    double unclaimed = 1; // only the first rule that acts on a packet applies
    for (const std::size_t i : m_places[placeOf(from, to)].suspects) {
        const auto* rule = acts[i] ? std::get_if<fault::PacketRule>(&m_suspects[i].fault) : nullptr;
        if (!rule)
            continue;
        Parties parties = m_parties;
        if (kind == MessageKind::AppendEntries || kind == MessageKind::Heartbeat)
            parties.leader = from.id;
        else if (kind == MessageKind::EntriesAccepted)
            parties.leader = to.id;
        if (!fits(cluster::toNetwork(0, *rule), now, from.id, to.id, kind, parties))
            continue;
        const double share = unclaimed * shareOf(rule->ppm) / std::max(1.0, static_cast<double>(rule->nth));
        unclaimed -= share;
        const auto count = static_cast<double>(rule->count);
        switch (rule->deed) {
        case PacketDeed::Drop:
        case PacketDeed::Corrupt:
        case PacketDeed::Hold: // a rule with a count costs at most that many retries
            result.chance *= std::max(1 - share, rule->count == 0 ? 0 : 1 / (count + 1));
            break;
        case PacketDeed::Delay:
            result.delay += share * rule->delay;
            break;
        case PacketDeed::Reorder:
            result.delay += overtaking(share, rule->packets, rule->delay, heartbeatInterval(from));
            break;
        case PacketDeed::Duplicate:
            break;
        }
    }
}

Conditions::Leg Conditions::leg(const Node& from, const Node& to, MessageKind kind) const
{
    if (!isRunning(from) || !isRunning(to) || newest<fault::Cut>(from, to)
        || newest<fault::Partition>(from, to) || newest<fault::Hold>(from, to))
        return {.chance = 0};
    Leg result{m_evidence.store.header().delay, m_evidence.store.header().jitter};
    if (const auto* delay = newest<fault::Delay>(from, to)) {
        const Duration longest = delay->delay + delay->jitter;
        result.delay =
            delay->shape == DelayShape::Exponential ? longest : std::max(delay->delay, longest / 3);
        result.jitter = delay->jitter;
    }
    result.delay += handling(to);
    if (const auto* offset = newest<fault::Offset>(from, to))
        result.delay += offset->delay;
    if (const auto* reorder = newest<fault::Reorder>(from, to)) {
        const Wait wait =
            overtaking(shareOf(reorder->ppm), reorder->packets, reorder->atMost, heartbeatInterval(from));
        result.delay += wait;
        result.jitter += wait;
    }
    if (const auto* rate = newest<fault::Rate>(from, to); rate && rate->perSecond > 0) {
        const Wait spacing = Wait(std::chrono::seconds(1)) / static_cast<double>(rate->perSecond);
        const double waiting = std::min(m_places[placeOf(from, to)].queued, static_cast<double>(rate->queue));
        result.delay += spacing * std::max(1.0, waiting);
    }
    if (const auto* loss = newest<fault::Loss>(from, to))
        result.chance *= 1 - shareOf(loss->ppm);
    if (const auto* corrupt = newest<fault::Corrupt>(from, to))
        result.chance *= 1 - shareOf(corrupt->ppm);
    if (const auto* burst = newest<fault::Burst>(from, to); burst && burst->enterPpm > 0)
        result.chance *=
            1 - shareOf(burst->ppm) * shareOf(burst->enterPpm) / shareOf(burst->enterPpm + burst->leavePpm);
    applyRules(from, to, kind, result);
    return result;
}

Wait Conditions::retries(const Node& sender, double chance) const
{
    return chance > 0 ? heartbeatInterval(sender) * (1 / chance - 1) : never;
}

Wait Conditions::roundTrip(const Node& from, const Node& to, MessageKind request, MessageKind reply) const
{
    const Leg there = leg(from, to, request);
    if (there.chance <= 0)
        return never;
    const Leg back = leg(to, from, reply);
    return there.delay + back.delay + retries(from, there.chance * back.chance);
}

} // namespace ui::why
