// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/unseating.h"

#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/why/campaign.h"
#include "raftcore/analysis/why/predictions.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using raft::index::Reign;

namespace {

template <class Kind>
std::optional<Kind> reasonAt(const Evidence& evidence, std::uint64_t n)
{
    const auto event = evidence.event(n);
    const auto* why = event ? std::get_if<Kind>(ui::reasons::whyOf(event->body)) : nullptr;
    return why != nullptr ? std::optional(*why) : std::nullopt;
}

// The leader of a later term that was elected while this one was still in office.
const Reign* earlySuccessorOf(const Evidence& evidence, const Reign& leadership)
{
    const auto& all = evidence.run.timeline().leadership().reigns();
    const std::uint64_t end = endOf(evidence, leadership);
    const auto next = std::find_if(all.begin() + (&leadership - all.data()), all.end(),
                                   [&](const Reign& later) { return later.term > leadership.term; });
    return next != all.end() && next->elected <= (end != 0 ? end : evidence.state.n) ? &*next : nullptr;
}

// The event at which a node began the term that overtook the leader's. That term may have come by way of other nodes.
std::optional<Event> challengeOf(const Evidence& evidence, const Reign& leadership)
{
    NodeId node;
    if (const Reign* next = earlySuccessorOf(evidence, leadership))
        node = next->leader;
    else if (const auto seen = reasonAt<raft::why::HigherTerm>(evidence, endOf(evidence, leadership)))
        node = seen->from;
    else if (endOf(evidence, leadership) == 0)
        node = std::ranges::max_element(evidence.state.nodes, {}, &NodeState::currentTerm)->id;
    const auto overtakes = [&leadership](const Event& event) {
        const auto& rise = std::get<TermChanged>(event.body);
        return rise.from <= leadership.term && leadership.term < rise.to;
    };
    for (std::uint64_t n = endOf(evidence, leadership); !node.isEmpty();) {
        n = evidence.last(evidence.all<TermChanged>(node), {}, overtakes, n);
        const auto adopted = reasonAt<raft::why::HigherTerm>(evidence, n);
        if (!adopted || adopted->from == node)
            return evidence.event(n);
        node = adopted->from;
    }
    return std::nullopt;
}

// The node that deposed a leader after a fault had cut it off, in both directions, from that leader and its majority.
std::optional<NodeId> comebackOf(const Evidence& evidence, const Reign& leadership, const Event& challenge)
{
    const raft::index::Timeline& timeline = evidence.run.timeline();
    const auto wasCut = [&](const NodeId& from, const NodeId& to) {
        return std::ranges::any_of(timeline.faults(), [&](const raft::index::FaultSpan& span) {
            return span.actsAt(challenge.n) && !span.actsAt(leadership.ended) && cuts(span.fault, from, to);
        });
    };
    const auto seen = reasonAt<raft::why::HigherTerm>(evidence, endOf(evidence, leadership));
    if (!seen || earlySuccessorOf(evidence, leadership) != nullptr
        || !wasCut(leadership.leader, challenge.node) || !wasCut(challenge.node, leadership.leader))
        return std::nullopt;
    const Nodes voters = votersOf(configurationAt(evidence, leadership.leader, challenge.n));
    const NodeId node = wasCut(leadership.leader, seen->from) ? seen->from : challenge.node;
    const std::size_t row = *timeline.find(node);
    const bool roseWhileAway =
        std::ranges::any_of(timeline.faults(), [&](const raft::index::FaultSpan& span) {
            return span.actsAt(challenge.n) && cuts(span.fault, leadership.leader, node)
                && timeline.termAfter(row, span.healed) > leadership.term;
        });
    const bool wasMinority =
        2 * std::ranges::count_if(voters, [&](const NodeId& id) { return wasCut(leadership.leader, id); })
        < std::ssize(voters);
    return roseWhileAway && wasMinority && timeline.termAfter(row, leadership.ended) >= seen->messageTerm
        ? std::optional(node)
        : std::nullopt;
}

void tellFragileTimers(Draft& draft, const NodeId& leader, const NodeId& follower)
{
    const Duration interval = draft.state.tuningOf(leader).heartbeatInterval;
    if (const Duration timeout = draft.state.tuningOf(follower).electionTimeoutMin; 2 * interval > timeout)
        draft.say(says::fragileTimers(interval, timeout, leader, follower));
}

// What kept the leader's heartbeats from its challenger.
void tellSilence(Draft& draft, const Reign& leadership, const Event& challenge)
{
    const Evidence& evidence = draft.evidence;
    if (reasonAt<raft::why::TransferAsked>(evidence, challenge.n)
        || evidence.as<AdminGiven>(evidence.causeOf(challenge)) || challenge.n < leadership.elected)
        return;
    if (!draft.state.node(leadership.leader)->configuration.isMember(challenge.node))
        return draft.say(says::notAMember(challenge.node, leadership.leader));
    if (const ActiveFault* block = blockOf(draft.state, leadership.leader, challenge.node);
        block != nullptr && block->event < challenge.n)
        return tellLink(draft, {leadership.leader, challenge.node});
    const auto isToChallenger = [&](const Event& event) {
        return std::get<PacketSent>(event.body).to == challenge.node;
    };
    const auto sent = evidence.as<PacketSent>(
        evidence.last(evidence.all<PacketSent>(leadership.leader), {}, isToChallenger, challenge.n));
    if (const auto packet = sent ? evidence.packet(sent->id) : std::nullopt;
        packet && packet->trip.fate == Trip::Fate::Lost)
        draft.say(says::heartbeatsLost(leadership.leader, challenge.node, {challenge.n}));
    tellFragileTimers(draft, leadership.leader, challenge.node);
}

} // namespace

void tellEndOfLeadership(Draft& draft, const Reign& leadership)
{
    const std::uint64_t end = endOf(draft.evidence, leadership);
    const auto challenge = challengeOf(draft.evidence, leadership);
    const Reign* next = earlySuccessorOf(draft.evidence, leadership);

    if (const auto back = challenge ? comebackOf(draft.evidence, leadership, *challenge) : std::nullopt)
        draft.say(says::cameBack(*back, reasonAt<raft::why::HigherTerm>(draft.evidence, end)->messageTerm,
                                 leadership.leader, {end}));
    else if (end != 0)
        draft.say(says::ledUntil(leadership.leader, leadership.term, {end}, {end}));
    else if (next != nullptr)
        draft.say(
            says::superseded(leadership.leader, leadership.term, next->leader, next->term, {next->elected}));
    else
        draft.say(says::abandoned(leadership.leader, leadership.term));
}

void tellChallenge(Draft& draft, const Reign& leadership)
{
    if (const auto challenge = challengeOf(draft.evidence, leadership);
        challenge && !comebackOf(draft.evidence, leadership, *challenge))
        tellStartOfElection(draft, challenge->n);
}

void blameEndOfLeadership(Draft& draft, const Reign& leadership)
{
    const Evidence& evidence = draft.evidence;
    const auto challenge = challengeOf(evidence, leadership);
    if (!challenge && evidence.as<Stopped>(endOf(evidence, leadership))) // Its reason needs no experiment.
        return;
    const Reign* next = earlySuccessorOf(evidence, leadership);
    const std::uint64_t end = next != nullptr ? next->elected : endOf(evidence, leadership);
    const std::uint64_t last = end != 0 ? end : draft.state.n;
    // A transfer is meant to end a leadership. Its trouble is that it has left the cluster without a leader
    // for a good part of an election timeout.
    if (const Time at = evidence.timeOf(last);
        challenge && next == nullptr && reasonAt<raft::why::TransferAsked>(evidence, challenge->n))
        return draft.blame({{.kind = Symptom::Kind::NoLeader,
                             .from = at,
                             .until = at + usualTimeout(evidence),
                             .tolerated = std::max(usualVoteTime(evidence), usualTimeout(evidence) / 4)},
                            challenge->n,
                            last,
                            leadership.elected});
    // A change that only puts the end off for a moment is no cause.
    const Time later = evidence.timeOf(last) + usualTimeout(evidence);
    draft.blame({{Symptom::Kind::Deposed, leadership.leader, {}, leadership.term, 0, later, later},
                 challenge ? challenge->n : last,
                 last,
                 leadership.elected,
                 challenge ? std::vector{Rule::PreVote, Rule::LeaderStickiness} : std::vector<Rule>()});
}

void answerLostOffice(Draft& draft, const Reign& leadership)
{
    const auto challenge = challengeOf(draft.evidence, leadership);
    if (challenge && comebackOf(draft.evidence, leadership, *challenge))
        tellEndOfLeadership(draft, leadership);
    if (challenge) {
        tellStartOfElection(draft, challenge->n);
        tellSilence(draft, leadership, *challenge);
    }
    tellEndOfLeadership(draft, leadership);
    blameEndOfLeadership(draft, leadership);
}

std::vector<const Reign*> repeatedStepDowns(const Evidence& evidence)
{
    constexpr std::size_t often = 3; // Two in a row can be bad luck.
    constexpr int timeoutsBack = 15;
    constexpr int timeoutsOfCalm = 4; // A leader that has lasted this long is stable.
    const ClusterState& state = evidence.state;
    const Duration timeout = state.tuning.electionTimeoutMax;
    // Only the time since the user last changed the conditions counts.
    std::uint64_t since = std::max(evidence.firstAt(state.t - timeoutsBack * timeout),
                                   evidence.last(evidence.all<AdminGiven, RuleSwitched>()));
    for (const raft::index::FaultSpan& span : evidence.run.timeline().faults()) {
        if (!span.repeat && span.began <= state.n)
            since = std::max({since, span.began, span.healed <= state.n ? span.healed : 0});
    }
    std::vector<const Reign*> found;
    for (const Reign& leadership : evidence.run.timeline().leadership().reigns()) {
        if (endOf(evidence, leadership) > since && evidence.as<RoleChanged>(leadership.ended))
            found.push_back(&leadership);
    }
    std::ranges::sort(found, {}, &Reign::ended);
    // A leader that all nodes hear has ended the changes once it has outlasted their timeouts.
    const raft::index::Judge judge(state);
    const NodeState* leader = state.leader();
    const auto isContent = [&](const NodeState& node) {
        return !isRunning(&node) || judge.hears(node.id, *leader).obstacle == raft::index::Obstacle::None;
    };
    const bool isSettled = leader != nullptr && state.t - leader->roleSince > timeout
        && std::ranges::all_of(state.nodes, isContent);
    if (isSettled || found.size() < often || found.back()->to <= state.t - timeoutsOfCalm * timeout)
        found.clear();
    return found;
}

void answerUnstable(Draft& draft)
{
    const Evidence& evidence = draft.evidence;
    const std::vector<const Reign*> all = repeatedStepDowns(evidence);
    if (all.empty())
        return;
    Nodes challengers;
    std::vector<const Reign*> deposed;
    std::vector<const Reign*> unheard;
    for (const Reign* leadership : all) {
        const auto challenge = reasonAt<raft::why::HigherTerm>(evidence, leadership->ended)
            ? challengeOf(evidence, *leadership)
            : std::nullopt;
        if (challenge || reasonAt<raft::why::QuorumLost>(evidence, leadership->ended))
            (challenge ? deposed : unheard).push_back(leadership);
        if (challenge && !std::ranges::contains(challengers, challenge->node))
            challengers.push_back(challenge->node);
    }
    if (deposed.size() > 1)
        draft.say(says::keepsDeposing(challengers, deposed.size(), {deposed.front()->ended}));
    if (unheard.size() > 1)
        draft.say(says::keepsLosingQuorum(unheard.size(), {unheard.front()->ended}));
    if (deposed.size() > 1)
        tellFragileTimers(draft, deposed.back()->leader, challengeOf(evidence, *deposed.back())->node);
    constexpr int timeoutsAhead = 10; // Chance plays a part, so it takes many timeouts to tell.
    const Symptom symptom{.kind = Symptom::Kind::Unstable,
                          .from = *all.front()->to,
                          .until = evidence.playhead + timeoutsAhead * usualTimeout(evidence)};
    draft.blame({symptom,
                 all.front()->ended,
                 draft.state.n,
                 all.front()->elected,
                 {Rule::PreVote, Rule::LeaderStickiness}});
    draft.advise(symptom);
    answerLostOffice(draft, *(deposed.size() > 1 ? deposed : all).back());
}

} // namespace ui::why
