// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/disruptions.h"

#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/cluster/faultlist.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

constexpr std::uint64_t trueClockPpm = 1'000'000;

// When a fault ended that acted on the link at event `left`, if that was by event `back`.
std::optional<Time> reconnection(const Evidence& evidence, const LinkRef& link, std::uint64_t left,
                                 std::uint64_t back)
{
    std::optional<Time> latest;
    for (const raft::index::FaultSpan& span : evidence.run.timeline().faults()) {
        if (span.actsAt(left) && span.healed != 0 && span.healed <= back
            && cluster::actsOn(span.fault, link.from, link.to))
            latest = std::max(latest, span.to);
    }
    return latest;
}

bool isElectionTimer(const trace::Event& event)
{
    if (const auto* set = std::get_if<TimerSet>(&event.body))
        return set->timer == Timer::Election && set->deadline.has_value();
    return std::get<TimerFired>(event.body).timer == Timer::Election;
}

// Whether the node, or any node if none is given, has begun to ask for votes or pre-votes after event n.
bool hasCampaignedSince(const Evidence& evidence, const NodeId& node, std::uint64_t n)
{
    const auto campaigns = [](const trace::Event& event) {
        const Role role = std::get<RoleChanged>(event.body).to;
        return role == Role::PreCandidate || role == Role::Candidate;
    };
    return evidence.first(evidence.all<RoleChanged>(node), n + 1, evidence.state.n, campaigns) != 0;
}

} // namespace

std::optional<Comeback> comebackOf(const Evidence& evidence, const trace::Event& elected,
                                   const trace::Event& end)
{
    const auto* seen = std::get_if<raft::why::HigherTerm>(ui::reasons::whyOf(end.body));
    if (seen == nullptr || lastElected(evidence, end.n) != elected.n || !wasHealthy(evidence, end))
        return std::nullopt;
    const Term own = std::get<RoleChanged>(elected.body).term;
    const auto exceedsLeader = [own](const trace::Event& event) {
        return std::get<TermChanged>(event.body).to > own;
    };
    // The term may have reached the leader by way of other nodes, so this follows it back.
    NodeId node = seen->from;
    for (std::size_t hops = 0; hops < evidence.state.nodes.size() && !node.isEmpty(); ++hops) {
        const auto rise =
            evidence.event(evidence.first(evidence.all<TermChanged>(node), elected.n, end.n, exceedsLeader));
        if (!rise)
            break;
        if (const auto at = reconnection(evidence, {elected.node, node}, rise->n, end.n))
            return Comeback{*rise, *at, seen->messageTerm};
        const auto* adopted = std::get_if<raft::why::HigherTerm>(&std::get<TermChanged>(rise->body).why);
        node = adopted != nullptr ? adopted->from : NodeId();
    }
    return std::nullopt;
}

Text harmlessComebackWords(const Evidence& evidence, const NodeState& leader, std::uint64_t elected)
{
    const auto asksForPreVotes = [](const trace::Event& event) {
        return std::get<RoleChanged>(event.body).to == Role::PreCandidate;
    };
    if (elected == 0 || leader.currentTerm != evidence.state.highestTerm)
        return {};
    for (const NodeState& node : evidence.state.nodes) {
        if (!isRunning(&node) || node.role != Role::Follower || !hearsLeader(evidence.state, node))
            continue;
        const std::uint64_t left = evidence.last(evidence.all<RoleChanged>(node.id), {}, asksForPreVotes);
        if (left > elected && reconnection(evidence, {leader.id, node.id}, left, evidence.state.n))
            return Tr::tr("%1 came back without deposing %2, because PreVote kept it from raising its term.")
                .arg(text::of(node.id), text::of(leader.id));
    }
    return {};
}

bool wasHealthy(const Evidence& evidence, const trace::Event& event)
{
    const ClusterState& state = evidence.state;
    const NodeState* leader = state.node(event.node);
    if (leader == nullptr)
        return false;
    std::vector<NodeId> heard{event.node};
    const Evidence::Events arrivals = evidence.all<PacketDelivered>(event.node);
    const std::uint64_t from = evidence.firstAt(event.t - state.tuningOf(event.node).electionTimeoutMax);
    for (std::uint64_t n = arrivals.before(event.n); n != 0 && n >= from; n = arrivals.before(n)) {
        const auto listed = evidence.run.packets().ofEvent(n);
        if (!listed)
            continue;
        const raft::index::Packet packet = evidence.run.packets()[*listed];
        const NodeId& sender = evidence.run.timeline().nodes()[packet.from].id;
        if (packet.kind == MessageKind::EntriesAccepted && !isAmong(heard, sender))
            heard.push_back(sender);
    }
    return isQuorum(halvesOf(leader->configuration, state, leader->id),
                    [&heard](const NodeId& id) { return isAmong(heard, id); });
}

bool isFastClock(const Fault& fault, const NodeId& node)
{
    const auto* drift = std::get_if<fault::Drift>(&fault);
    return drift != nullptr && drift->node == node && drift->ratePpm > trueClockPpm;
}

bool isSlowClock(const Fault& fault, const NodeId& node)
{
    const auto* drift = std::get_if<fault::Drift>(&fault);
    return drift != nullptr && drift->node == node && drift->ratePpm < trueClockPpm;
}

bool isSlowNode(const Fault& fault, const NodeId& node)
{
    return std::holds_alternative<fault::SlowNode>(fault) && targetOf(fault) == node;
}

Text earlyTimeoutWords(const Evidence& evidence, const NodeId& winner, std::uint64_t won)
{
    const auto& spans = evidence.run.timeline().faults();
    const auto isFast = [&winner](const raft::index::FaultSpan& span) {
        return isFastClock(span.fault, winner);
    };
    if (std::ranges::none_of(spans, isFast))
        return {};
    const auto began = evidence.event(evidence.all(raft::index::Milestone::Election, winner).before(won));
    if (!began || std::get_if<raft::why::TransferAsked>(ui::reasons::whyOf(began->body)) != nullptr)
        return {};
    const std::uint64_t fired =
        evidence.last(evidence.all<TimerFired>(winner), {}, isElectionTimer, began->n);
    if (fired == 0 || evidence.as<AdminGiven>(fired - 1))
        return {};
    const std::uint64_t set = evidence.last(evidence.all<TimerSet>(winner), {}, isElectionTimer, fired);
    const bool ranFast = std::ranges::any_of(spans, [&](const raft::index::FaultSpan& span) {
        return isFast(span) && span.actsAt(set) && span.actsAt(fired);
    });
    return ranFast ? Tr::tr("%1 timed out early, because its clock ran fast.").arg(text::of(winner)) : Text();
}

Text toleratedWords(const Evidence& evidence, const ActiveFault& fault, const NodeState& leader)
{
    const ClusterState& state = evidence.state;
    const NodeState* node = state.node(targetOf(fault.fault).value_or(NodeId()));
    // Before one timeout has passed, it is too early to say that nothing comes of the fault.
    if (!isRunning(node) || leader.currentTerm != state.highestTerm || leader.roleSince > fault.since
        || evidence.playhead - fault.since < state.tuning.electionTimeoutMax)
        return {};
    const Text who = text::of(node->id);
    if (isSlowNode(fault.fault, leader.id) && !hasCampaignedSince(evidence, {}, fault.event))
        return Tr::tr("%1 is a slow leader, but it stays in office, because no follower has timed out.")
            .arg(who);
    if (!isFastClock(fault.fault, node->id) || node == &leader || !leader.configuration.isVoter(node->id)
        || blockOf(state, leader.id, node->id) != nullptr || state.electionsByHand
        || faultOf<fault::HoldTimer>(state, node->id) != nullptr)
        return {};
    return (hasCampaignedSince(evidence, node->id, fault.event)
                ? Tr::tr("%1's clock runs fast and it has timed out early, but PreVote has kept it from "
                         "deposing %2.")
                : Tr::tr(
                      "%1's clock runs fast, but %2's heartbeats have always arrived before it timed out."))
        .arg(who, text::of(leader.id));
}

} // namespace ui::why
