// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/conditions.h"

#include "raftcore/analysis/why/recovery.h"
#include "raftcore/cluster/faultlist.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using raft::index::LinkEffect;
using raft::index::LinkFaults;

namespace {

double shareOf(std::uint64_t ppm)
{
    return static_cast<double>(ppm) / 1e6;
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
    const auto* rule = std::get_if<fault::PacketRule>(&fault);
    if (std::holds_alternative<fault::Duplicate>(fault) || (rule && rule->deed == PacketDeed::Duplicate))
        return false;
    return std::ranges::any_of(LinkFaults(state, state.t).effectOn(link.from, link.to).causes,
                               [&fault](const Fault* cause) { return *cause == fault; });
}

bool isStopped(const ClusterState& state, const LinkRef& link, MessageKind kind)
{
    return LinkFaults(state, state.t).effectOn(link.from, link.to, kind).stoppedBy != nullptr;
}

Conditions::Conditions(const Evidence& evidence, const std::vector<Suspect>& suspects)
    : acts(suspects.size())
    , now(evidence.state.t)
    , allowsAbstention(mayAbstain(evidence.state))
    , m_evidence(evidence)
    , m_suspects(suspects)
    , m_places(evidence.state.nodes.size() * evidence.state.nodes.size())
    , m_links(evidence.state, now)
{
    const ClusterState& state = evidence.state;
    for (std::size_t i = 0; i < suspects.size(); ++i) {
        const auto target = targetOf(suspects[i].fault);
        for (const Node& from : state.nodes) {
            for (const Node& to : state.nodes) {
                if (&from == &to ? target == from.id : cluster::actsOn(suspects[i].fault, from.id, to.id))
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

// Of a node's faults of one kind, the newest counts.
template <class Kind>
const Kind* Conditions::newest(const Node& node) const
{
    const Kind* found = nullptr;
    for (const std::size_t i : m_places[placeOf(node, node)].suspects) {
        if (const auto* fault = acts[i] ? std::get_if<Kind>(&m_suspects[i].fault) : nullptr)
            found = fault;
    }
    return found;
}

bool Conditions::isRunning(const Node& node) const
{
    return !newest<fault::Down>(node) && !newest<fault::Pause>(node);
}

bool Conditions::hasDisk(const Node& node) const
{
    return !newest<fault::Wipe>(node);
}

bool Conditions::isTimerHeld(const Node& node) const
{
    return newest<fault::HoldTimer>(node) != nullptr;
}

double Conditions::clockRate(const Node& node) const
{
    const auto* drift = newest<fault::Drift>(node);
    return drift && drift->ratePpm > 0 ? shareOf(drift->ratePpm) : 1;
}

Wait Conditions::handling(const Node& node) const
{
    const auto* slow = newest<fault::SlowNode>(node);
    return slow ? slow->latency * (1 + m_places[placeOf(node, node)].queued) : Wait();
}

Wait Conditions::write(const Node& node) const
{
    if (newest<fault::StallDisk>(node) || newest<fault::FullDisk>(node) || newest<fault::BrokenDisk>(node))
        return never;
    const auto* slow = newest<fault::LyingDisk>(node) ? nullptr : newest<fault::SlowDisk>(node);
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

Conditions::Leg Conditions::leg(const Node& from, const Node& to, MessageKind kind) const
{
    std::vector<const Fault*> acting;
    for (const std::size_t i : m_places[placeOf(from, to)].suspects) {
        if (acts[i])
            acting.push_back(&m_suspects[i].fault);
    }
    const LinkEffect link = m_links.effectOf(acting, from.id, to.id, kind);
    if (!isRunning(from) || !isRunning(to) || link.stoppedBy != nullptr)
        return {.chance = 0};
    Leg result{m_evidence.store.header().delay, m_evidence.store.header().jitter, link.arriving};
    if (const auto* delay = link.delay) {
        const Duration longest = delay->delay + delay->jitter;
        result.delay =
            delay->shape == DelayShape::Exponential ? longest : std::max(delay->delay, longest / 3);
        result.jitter = delay->jitter;
    }
    result.delay += handling(to);
    if (link.offset != nullptr)
        result.delay += link.offset->delay;
    if (const auto* reorder = link.reorder) {
        const Wait wait =
            overtaking(shareOf(reorder->ppm), reorder->packets, reorder->atMost, heartbeatInterval(from));
        result.delay += wait;
        result.jitter += wait;
    }
    if (const auto* rate = link.rate) {
        const Wait spacing = Wait(std::chrono::seconds(1)) / static_cast<double>(rate->perSecond);
        const double waiting = std::min(m_places[placeOf(from, to)].queued, static_cast<double>(rate->queue));
        result.delay += spacing * std::max(1.0, waiting);
    }
    for (const auto& [rule, share] : link.slowingRules)
        result.delay += rule->deed == PacketDeed::Delay
            ? share * rule->delay
            : overtaking(share, rule->packets, rule->delay, heartbeatInterval(from));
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
