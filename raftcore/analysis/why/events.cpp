// SPDX-License-Identifier: MIT
// Why an event happened, and what became of a packet.
#include "raftcore/analysis/why/answers.h"

#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/campaign.h"
#include "raftcore/analysis/why/commits.h"
#include "raftcore/analysis/why/predictions.h"
#include "raftcore/analysis/why/start.h"
#include "raftcore/trace/faultof.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// A vote that went to another candidate.
void tellEarlierVote(Draft& draft, const Event& denial)
{
    const auto isGiven = [&denial](const Event& event) { // A log may lack the vote of this term.
        const auto& vote = std::get<VoteDecided>(event.body);
        return vote.granted && !vote.pre && vote.term == std::get<VoteDecided>(denial.body).term;
    };
    if (const std::uint64_t n =
            draft.evidence.last(draft.evidence.all<VoteDecided>(denial.node), {}, isGiven, denial.n);
        n != 0)
        draft.say(says::happenedAt({n}, {n}));
}

void answerViolation(Draft& draft, const Event& event, const Violated& violated)
{
    const Evidence& evidence = draft.evidence;
    const bool isOfSafety = violated.property != Property::Liveness;
    const bool isReplacement = isOfSafety && tellReplacedCommit(draft);
    if (!isReplacement)
        draft.say(says::happened({event.n}));
    const auto objection = isOfSafety ? objectionToStart(evidence.store) : std::nullopt;
    const bool wasRuleOff = rules::isAnyOfSafety(draft.state.rulesEverOff);
    if (objection)
        draft.say(says::impossibleStart(objection->sentence));
    else if (violated.assumption && !wasRuleOff)
        draft.say(says::brokenAssumption({event.n}));
    else if (isOfSafety && !wasRuleOff)
        draft.limit(Tr::tr(
            "No safety rule was ever off in this run, so this points to a bug in the implementation."));
    else if (!isOfSafety && evidence.run.knows(Known::Rules))
        tellIfNoneCanWin(draft);
    constexpr std::size_t maxSteps = 3;
    for (const std::uint64_t n :
         std::span(violated.events).last(isReplacement ? 0 : std::min(violated.events.size(), maxSteps)))
        draft.say(says::happenedAt({n}, {n}));
    for (const Rule change : rules::ofAnyNode(draft.state).changes())
        draft.say(says::lineIsChanged(change, rules::instead(change)));
    if (isOfSafety)
        draft.blame({{.kind = Symptom::Kind::Violation,
                      .event = event.n,
                      .from = event.t,
                      .until = event.t + usualTimeout(evidence)},
                     violated.events.empty() ? event.n : violated.events.front(),
                     event.n});
}

bool isReplyTo(const Message& request, const Message& reply)
{
    const auto fits = [&reply]<class... Kind>(const auto& test) {
        return ((std::holds_alternative<Kind>(reply) && test(std::get<Kind>(reply))) || ...);
    };
    if (const auto* append = std::get_if<AppendEntries>(&request))
        return fits.operator()<EntriesAccepted, EntriesRejected>([&](const auto& one) {
            return one.round == append->round && one.prevLogIndex == append->prevLogIndex;
        });
    if (const auto* vote = std::get_if<RequestVote>(&request))
        return fits.operator()<VoteAccepted, VoteRejected>(
            [&](const auto& one) { return one.pre == vote->pre; });
    const auto* forward = std::get_if<Forward>(&request);
    return forward
        && fits.operator()<ForwardResult>([&](const auto& one) { return one.request == forward->request; });
}

// What the receiver made of a packet stands right behind its delivery. Its reply may have to wait for the disk.
void tellReception(Draft& draft, const PacketStory& packet)
{
    constexpr std::size_t maxSteps = 2;
    const Evidence& evidence = draft.evidence;
    std::size_t told = 0;
    for (auto event = evidence.event(packet.trip.ended + 1);
         event && evidence.causeOf(*event) == packet.trip.ended && told < maxSteps;
         event = evidence.event(event->n + 1)) {
        if (ui::reasons::whyOf(event->body) || std::holds_alternative<EntryAppended>(event->body)) {
            draft.say(says::happened({event->n}));
            ++told;
        }
    }
    const auto answersIt = [&](const Event& event) {
        return std::get<PacketSent>(event.body).to == packet.from
            && isReplyTo(*packet.msg, std::get<PacketSent>(event.body).msg);
    };
    const std::uint64_t soon = evidence.firstAt(packet.trip.endedAt + usualTimeout(evidence));
    const auto sent = evidence.as<PacketSent>(
        evidence.first(evidence.all<PacketSent>(packet.to), packet.trip.ended, soon, answersIt));
    if (const auto reply = sent ? evidence.packet(sent->id) : std::nullopt)
        tellFateOfPacket(draft, *reply);
}

} // namespace

void tellFaultOfLoss(Draft& draft, std::uint64_t n)
{
    const raft::index::RunIndex& run = draft.evidence.run;
    const auto packet = run.packets().ofEvent(n);
    const auto& faults = run.timeline().faults();
    const auto found = std::find_if(faults.rbegin(), faults.rend(), [&](const raft::index::FaultSpan& span) {
        return packet && span.actsAt(n) && explainsLoss(run, span.fault, run.packets()[*packet]);
    });
    if (found != faults.rend())
        draft.say(says::lostToFault({found->began}, found->fault, {n}), {found->fault});
}

void tellRuleAndTrigger(Draft& draft, const Event& event)
{
    if (const auto info = ui::reasons::of(event.body); info.rule)
        draft.say(wasOn(draft.evidence, *info.rule, event)
                      ? says::ruleApplied(*info.rule, rules::what(*info.rule), {event.n})
                      : says::ruleWasOff(*info.rule, {event.n}));
    else if (!info.background.isEmpty())
        draft.say(says::background(info.background, {event.n}));
    // An input has no trigger, even if it follows another input of the same node.
    const bool isOfNode =
        !draft.evidence.run.events()
             .classOf(event.n)
             .is<PacketDelivered, PacketLost, PacketDue, PacketDuplicated, WriteDurable, WriteReported,
                 Requested, RequestsTaken, AdminGiven, Started, Stopped, Paused, Resumed, TimerFired>();
    if (const std::uint64_t input = isOfNode ? draft.evidence.causeOf(event) : 0;
        input != 0 && draft.evidence.timeOf(input) == event.t)
        draft.say(says::trigger({input}, {event.n}));
}

void answerEvent(Draft& draft, const Event& event)
{
    if (const auto* violated = std::get_if<Violated>(&event.body))
        return answerViolation(draft, event, *violated);
    draft.say(says::happened({event.n}));
    if (std::holds_alternative<PacketLost>(event.body))
        tellFaultOfLoss(draft, event.n);
    if (std::get_if<raft::why::AlreadyVoted>(ui::reasons::whyOf(event.body)))
        tellEarlierVote(draft, event);
    if (const auto lost = std::get_if<raft::why::ElectionLost>(ui::reasons::whyOf(event.body))
            ? lastCampaign(draft.evidence, event.node, event.n)
            : std::nullopt)
        tellMissingVotes(draft, *lost);
    tellRuleAndTrigger(draft, event);
}

void tellFateOfPacket(Draft& draft, const PacketStory& packet)
{
    const MessageKind kind = kindOf(*packet.msg);
    const Trip& trip = packet.trip;
    if (trip.fate == Trip::Fate::Lost)
        return draft.say(says::packetLost(kind, packet.from, packet.to, {trip.ended}, trip.cause));
    if (trip.fate == Trip::Fate::Delivered)
        return draft.say(says::packetArrived(kind, packet.from, packet.to, {trip.ended}));
    const auto flying = draft.state.inFlight.find(trip.packet);
    const PacketPlace where = flying != draft.state.inFlight.end() ? flying->second.where : PacketPlace::Link;
    const auto& claim = where == PacketPlace::Gate ? says::packetHeld
        : where == PacketPlace::Inbox              ? says::packetQueued
                                                   : says::packetInFlight;
    draft.say(claim(kind, packet.from, packet.to, {trip.sent}));
}

void answerPacket(Draft& draft, PacketId id)
{
    const auto packet = draft.evidence.packet(id);
    if (!packet)
        return draft.withholdVerdict(Tr::tr("There is no record of this packet."));
    tellFateOfPacket(draft, *packet);
    if (packet->trip.fate == Trip::Fate::Lost) {
        tellFaultOfLoss(draft, packet->trip.ended);
    } else if (packet->trip.fate == Trip::Fate::Delivered) {
        tellReception(draft, *packet);
    } else {
        for (const Fault* cause :
             draft.judge.links().effectOn(packet->from, packet->to, kindOf(*packet->msg)).causes)
            tellFault(draft, *cause);
        if (const NodeState* receiver = draft.state.node(packet->to); receiver && !isRunning(receiver))
            tellNotRunning(draft, *receiver);
        else if (const ActiveFault* slow = faultOf<fault::SlowNode>(draft.state, packet->to))
            tellFault(draft, slow->fault);
    }
    draft.say(says::happenedAt({packet->trip.sent}, {packet->trip.sent}));
}

} // namespace ui::why
