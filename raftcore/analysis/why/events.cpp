// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/events.h"

#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/campaign.h"
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/claims.h"
#include "raftcore/analysis/why/commits.h"
#include "raftcore/analysis/why/entries.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/noleader.h"
#include "raftcore/analysis/why/replication.h"
#include "raftcore/analysis/why/start.h"

#include <algorithm>
#include <set>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

using Weight = Reason::Weight;

// What led to it, step by step: the input that made a node act, and the sending of that input.
void tellCauses(const Evidence& evidence, const trace::Event& event, std::vector<Reason>& reasons)
{
    const Narrator narrator = evidence.narrator();
    const std::uint64_t cause = evidence.causeOf(event);
    const auto input = evidence.event(cause);
    if (!input)
        return;
    const Story story = narrator.tell(*input);
    reasons.push_back({Tr::tr("Trigger: %1 %2.", "who, what happened").arg(story.subject, story.sentence), story.citation, cause, EventRef{cause}, {}, Weight::Plain});
    const auto* arrived = std::get_if<PacketDelivered>(&input->body);
    const auto packet = arrived ? evidence.packet(arrived->id) : std::nullopt;
    if (!packet || !packet->msg)
        return;
    reasons.push_back({Tr::tr("%1 sent it at %2: %3.").arg(text::of(packet->from), text::clock(packet->sentAt), Narrator::message(*packet->msg)), {}, packet->trip.sent, PacketRef{arrived->id}, {}, Weight::Plain});
}

void tellRule(const Evidence& evidence, const NodeId& node, Rule rule, std::vector<Reason>& reasons)
{
    if (isOn(evidence.state, rule, node))
        reasons.push_back({Tr::tr("Rule “%1”: %2").arg(rules::title(rule), rules::what(rule)), rules::firstCitation(rule), 0, {}, rule, Weight::Plain});
    else
        reasons.push_back(ruleOff(evidence.state, rule, node));
}

// A vote that went to somebody else: when, and why.
void tellVote(const Evidence& evidence, const trace::Event& event, const VoteDecided& vote, std::vector<Reason>& reasons)
{
    if (const auto* already = std::get_if<raft::why::AlreadyVoted>(&vote.why)) {
        const std::uint64_t n = evidence.last(evidence.all<VoteDecided>(event.node), {}, [&](const trace::Event& one) {
            const auto* given = std::get_if<VoteDecided>(&one.body);
            return one.node == event.node && given && given->granted && !given->pre && given->term == vote.term && given->candidate == already->votedFor;
        }, event.n - 1);
        if (n != 0)
            reasons.push_back({Tr::tr("%1 voted for %3 in term %2 at %4.").arg(text::of(event.node), text::of(vote.term), text::of(already->votedFor), text::clock(evidence.timeOf(n))), cite::paper("5.2"), n, NodeRef{already->votedFor}, {}, Weight::Plain});
    } else if (const auto* alive = std::get_if<raft::why::LeaderAlive>(&vote.why); alive && !alive->leader.isEmpty()) {
        const std::uint64_t n = evidence.last(evidence.all<PacketDelivered>(event.node), {}, [&](const trace::Event& one) {
            const auto* arrived = std::get_if<PacketDelivered>(&one.body);
            return arrived && one.node == event.node && arrived->from == alive->leader;
        }, event.n - 1);
        if (n != 0)
            reasons.push_back({Tr::tr("It last heard from %1 at %2.").arg(text::of(alive->leader), text::clock(evidence.timeOf(n))), cite::paper("6"), n, NodeRef{alive->leader}, {}, Weight::Plain});
    }
}

// A broken property: the rules and faults that caused it, the events that broke it, and where.
void tellViolation(const Evidence& evidence, std::uint64_t n, const Violated& asked, Answer& answer)
{
    std::vector<Reason>& reasons = answer.reasons;
    const Violated* replaced = nullptr;
    bool isOfStart = false;
    if (asked.property != Property::Liveness) {
        replaced = tellReplacedCommit(evidence, answer);
        isOfStart = tellImpossibleStart(evidence, answer);
        tellViolationCauses(evidence, n, answer);
    }
    // The steps are about the same entry as the verdict.
    const Violated& violated = replaced && !asked.index.isZero() && replaced->index != asked.index ? *replaced : asked;
    const bool isRuleOff = rules::isAnyOfSafety(evidence.state.rulesEverOff);
    for (const std::uint64_t cause : violated.events) {
        if (const auto one = evidence.event(cause)) {
            reasons.push_back(eventReason(evidence, *one));
            reasons.back().weight = Weight::Blocks;
        }
    }
    const Citation section = ui::reasons::citationOf(violated.property);
    const Text index = text::of(violated.index), term = text::of(violated.term);
    if (!violated.index.isZero() && !violated.term.isZero())
        reasons.push_back({Tr::tr("The violation is at index %1, in term %2.").arg(index, term), section, 0, {}, {}, Weight::Plain});
    else if (!violated.term.isZero())
        reasons.push_back({Tr::tr("The violation is in term %1.").arg(term), section, 0, {}, {}, Weight::Plain});
    std::set<Property> named{violated.property};
    for (const Violated& other : evidence.state.violations) {
        if (named.insert(other.property).second)
            reasons.push_back({Tr::tr("Also violated in this run: %1.").arg(Narrator::property(other.property)), ui::reasons::citationOf(other.property), 0, {}, {}, Weight::Plain});
    }
    if (violated.assumption && !isRuleOff)
        reasons.push_back({Tr::tr("This is not a bug: a fault or command broke one of the assumptions that this property depends on."), {}, 0, {}, {}, Weight::Plain});
    else if (!isRuleOff && !isOfStart && violated.property != Property::Liveness)
        reasons.push_back({Tr::tr("No safety rule was ever off in this run, so this points to a bug in the implementation."), {}, 0, {}, {}, Weight::Plain});
}

// What loses, damages, holds or delays messages of a link that is not cut.
std::vector<Reason> disturbances(const ClusterState& state, const LinkRef& link)
{
    std::vector<Reason> reasons;
    for (const ActiveFault& active : state.faults) {
        if (disturbs(state, active.fault, link))
            reasons.push_back(faultReason(active));
    }
    return reasons;
}

// The fault that took a packet at event `n`: the newest that acted on this link then.
Reason lossReason(const Evidence& evidence, const NodeId& from, const NodeId& to, LossCause cause, std::uint64_t n)
{
    const bool isCut = cause == LossCause::Cut || cause == LossCause::CutInFlight;
    const Reason unknown{Tr::tr("Cause: %1.").arg(Narrator::cause(cause)), {}, n, LinkRef{from, to}, {}, Weight::Blocks};
    if (!isCut && cause != LossCause::Loss && cause != LossCause::Rule && cause != LossCause::Corrupt && cause != LossCause::QueueFull)
        return unknown;
    const Time at = evidence.timeOf(n);
    for (const ActiveFault& fault : evidence.state.faults) {
        if (isCut && fault.since <= at && cuts(fault.fault, from, to))
            return blockReason(fault, from, to);
    }
    const auto packet = evidence.run.packets().ofEvent(n);
    const auto& faults = evidence.run.timeline().faults();
    for (auto span = faults.rbegin(); packet && span != faults.rend(); ++span) {
        if (!span->actsAt(n) || !explainsLoss(evidence.run, span->fault, evidence.run.packets()[*packet]))
            continue;
        if (const auto began = evidence.event(span->began))
            return {told(evidence.narrator().tell(*began)), {}, began->n, EventRef{began->n}, {}, Weight::Blocks};
    }
    return unknown;
}

// Where a request got no answer, what became of the answer.
void tellReply(const Evidence& evidence, const PacketStory& packet, std::vector<Reason>& reasons)
{
    const auto isRequest = [](const Message& m) { return std::holds_alternative<RequestVote>(m) || std::holds_alternative<AppendEntries>(m) || std::holds_alternative<InstallSnapshot>(m) || std::holds_alternative<Forward>(m); };
    if (!packet.msg || !isRequest(*packet.msg) || packet.trip.fate != Trip::Fate::Delivered)
        return;
    const NodeId asker = packet.from, asked = packet.to;
    const Message& request = *packet.msg;
    const std::uint64_t n = evidence.first(evidence.all<PacketSent>(asked), packet.trip.ended + 1, evidence.state.n, [&](const trace::Event& event) {
        const auto* sent = std::get_if<PacketSent>(&event.body);
        if (!sent || event.node != asked || sent->to != asker || isRequest(sent->msg))
            return false;
        if (const auto* append = std::get_if<AppendEntries>(&request)) {
            const auto* yes = std::get_if<EntriesAccepted>(&sent->msg);
            const auto* no = std::get_if<EntriesRejected>(&sent->msg);
            return (yes && yes->round == append->round && yes->prevLogIndex == append->prevLogIndex) || (no && no->round == append->round && no->prevLogIndex == append->prevLogIndex);
        }
        if (const auto* forward = std::get_if<Forward>(&request)) {
            const auto* result = std::get_if<ForwardResult>(&sent->msg);
            return result && result->request == forward->request;
        }
        if (const auto* vote = std::get_if<RequestVote>(&request)) {
            const auto* yes = std::get_if<VoteAccepted>(&sent->msg);
            const auto* no = std::get_if<VoteRejected>(&sent->msg);
            return (yes && yes->pre == vote->pre && yes->term == vote->term) || (no && no->pre == vote->pre);
        }
        return std::holds_alternative<SnapshotReceived>(sent->msg) || std::holds_alternative<EntriesAccepted>(sent->msg);
    }, "reply");
    const auto sent = evidence.as<PacketSent>(n);
    if (!sent) {
        const NodeState* node = evidence.state.node(asked);
        reasons.push_back({Tr::tr("%1 has not replied yet.").arg(text::of(asked)), {}, 0, NodeRef{asked}, {}, Weight::Blocks});
        if (node && !isRunning(node))
            reasons.push_back(notRunning(evidence, *node));
        else if (node && !node->disk.pending.empty())
            reasons.push_back({Tr::tr("It has a disk write in progress, and votes and entries must be durable before it replies."), cite::dissertation("3.8"), 0, NodeRef{asked}, {}, Weight::Plain});
        return;
    }
    const auto reply = evidence.packet(sent->id);
    reasons.push_back({Tr::tr("%1 replied at %2: %3.").arg(text::of(asked), text::clock(evidence.timeOf(n)), Narrator::message(sent->msg)), {}, n, PacketRef{sent->id}, {}, Weight::Plain});
    if (reply && reply->trip.fate == Trip::Fate::Lost) {
        reasons.push_back({Tr::tr("The reply was lost on %1 → %2 at %3: %4.").arg(text::of(asked), text::of(asker), text::clock(reply->trip.endedAt), Narrator::cause(reply->trip.cause)), {}, reply->trip.ended, LinkRef{asked, asker}, {}, Weight::Blocks});
        reasons.push_back(lossReason(evidence, asked, asker, reply->trip.cause, reply->trip.ended));
    }
}

} // namespace

void answerEvent(const Evidence& evidence, std::uint64_t n, Answer& answer)
{
    const auto event = evidence.event(n);
    if (!event) {
        answer.verdict = Tr::tr("This event comes after the playhead.");
        return;
    }
    const Story story = evidence.narrator().tell(*event);
    answer.verdict = told(story);
    if (const auto* lost = std::get_if<PacketLost>(&event->body)) {
        if (const auto packet = evidence.packet(lost->id))
            answer.reasons.push_back(lossReason(evidence, packet->from, packet->to, lost->cause, n));
    }
    if (const auto* violated = std::get_if<Violated>(&event->body)) {
        tellViolation(evidence, n, *violated, answer);
        if (Answer blocked; violated->property == Property::Liveness && evidence.state.members() && tellBlockedElection(evidence, blocked))
            continueWith(answer, blocked);
        return;
    }
    if (const auto info = ui::reasons::of(event->body); info.rule)
        tellRule(evidence, event->node, *info.rule, answer.reasons);
    else if (!info.background.isEmpty())
        answer.reasons.push_back({info.background, info.citation, 0, {}, {}, Weight::Plain});
    else if (!story.citation.isEmpty())
        answer.reasons.push_back({Tr::tr("This step is part of the Raft protocol."), story.citation, 0, {}, {}, Weight::Plain});
    if (const auto* vote = std::get_if<VoteDecided>(&event->body))
        tellVote(evidence, *event, *vote, answer.reasons);
    if (const auto* role = std::get_if<RoleChanged>(&event->body)) {
        const bool campaigned = role->from == Role::Candidate || role->from == Role::PreCandidate;
        if (const auto campaign = campaigned ? lastCampaign(evidence, event->node, n) : std::nullopt; campaign && (role->to == Role::Leader || role->to == Role::Follower)) {
            answer.reasons.push_back(campaignReason(evidence, *campaign));
            tellBallots(evidence, *campaign, answer.reasons);
        }
    }
    tellCauses(evidence, *event, answer.reasons);
}

void answerPacket(const Evidence& evidence, PacketId id, Answer& answer)
{
    const auto packet = evidence.packet(id);
    if (!packet || !packet->msg) {
        answer.verdict = Tr::tr("There is no record of this packet.");
        return;
    }
    Text what = Narrator::messageName(kindOf(*packet->msg));
    what = what.capitalized(); // it begins the verdict
    const Text from = text::of(packet->from), to = text::of(packet->to);
    const Trip& trip = packet->trip;
    switch (trip.fate) {
    case Trip::Fate::NotSent: break;
    case Trip::Fate::Lost:
        answer.verdict = Tr::tr("%1 from %2 was lost on its way to %3 at %4: %5.").arg(what, from, to, text::clock(trip.endedAt), Narrator::cause(trip.cause));
        answer.reasons.push_back(lossReason(evidence, packet->from, packet->to, trip.cause, trip.ended));
        if (const std::uint64_t stopped = evidence.all<Stopped>(packet->to).before(trip.ended);
            trip.cause != LossCause::ReceiverDown && stopped > evidence.all<trace::Started>(packet->to).before(trip.ended))
            answer.reasons.push_back({Tr::tr("%1 was also down at that time.").arg(to), {}, stopped, NodeRef{packet->to}, {}, Weight::Blocks});
        answer.reasons.push_back({Tr::tr("Raft tolerates lost messages: nodes retry requests that get no reply."), cite::paper("5.1"), 0, {}, {}, Weight::Plain});
        break;
    case Trip::Fate::Delivered:
        answer.verdict = Tr::tr("%1 from %2 reached %3 at %4.").arg(what, from, to, text::clock(trip.endedAt));
        // What the receiver made of it stands right behind.
        evidence.each({evidence.run.events(), [](const auto&) { return true; }}, trip.ended + 1, trip.ended + 12, [&, over = false](const trace::Event& event) mutable {
            over = over || event.node != packet->to || std::holds_alternative<PacketDelivered>(event.body) || std::holds_alternative<TimerFired>(event.body);
            if (over || evidence.narrator().weightOf(event) == ui::Weight::Detail)
                return;
            const auto info = ui::reasons::of(event.body);
            answer.reasons.push_back({told(evidence.narrator().tell(event)), info.citation, event.n, EventRef{event.n}, info.rule, Weight::Plain});
        });
        tellReply(evidence, *packet, answer.reasons);
        break;
    case Trip::Fate::Flying: {
        const auto flying = evidence.state.inFlight.find(id);
        if (flying == evidence.state.inFlight.end()) {
            answer.verdict = Tr::tr("%1 from %2 to %3 was sent at %4. No record of its delivery or loss was found.").arg(what, from, to, text::clock(packet->sentAt));
            break;
        }
        const PacketState& now = flying->second;
        if (now.where == PacketPlace::Gate)
            answer.verdict = Tr::tr("%1 from %2 to %3 is being held on the link.").arg(what, from, to);
        else if (now.where == PacketPlace::Inbox)
            answer.verdict = (isRunning(evidence.state.node(packet->to)) ? Tr::tr("%1 from %2 is queued at %3, which is still busy with earlier work.") : Tr::tr("%1 from %2 is queued at %3, which is paused.")).arg(what, from, to);
        else if (now.due)
            answer.verdict = Tr::tr("%1 from %2 will reach %3 in %4.").arg(what, from, to, text::duration(std::max(Duration::zero(), *now.due - evidence.playhead)));
        else
            answer.verdict = Tr::tr("%1 from %2 is in flight to %3.").arg(what, from, to);
        if (const ActiveFault* block = blockOf(evidence.state, packet->from, packet->to))
            answer.reasons.push_back(blockReason(*block, packet->from, packet->to));
        else if (now.due.value_or(Time::max()) - now.sentAt > evidence.store.header().delay + evidence.store.header().jitter)
            answer.reasons = disturbances(evidence.state, {packet->from, packet->to});
        if (const NodeState* node = evidence.state.node(packet->to); node && !isRunning(node))
            answer.reasons.push_back(notRunning(evidence, *node));
        if (const ActiveFault* slow = faultOf<fault::SlowNode>(evidence.state, packet->to); slow && now.where == PacketPlace::Inbox)
            answer.reasons.push_back(faultReason(*slow));
        break;
    }
    }
    answer.reasons.push_back({Tr::tr("%1 sent it at %2: %3.").arg(from, text::clock(packet->sentAt), Narrator::message(*packet->msg)), {}, trip.sent, PacketRef{id}, {}, Weight::Plain});
    if (const auto sent = evidence.event(trip.sent))
        tellCauses(evidence, *sent, answer.reasons);
}

void answerLink(const Evidence& evidence, const LinkRef& link, Answer& answer)
{
    const ActiveFault* block = blockOf(evidence.state, link.from, link.to);
    const ActiveFault* back = blockOf(evidence.state, link.to, link.from);
    if (block) {
        Text words = blockWords(*block, link.from, link.to);
        words = words.capitalized();
        answer.verdict = Tr::tr("%1.", "a clause as a sentence").arg(words);
        answer.reasons.push_back(faultReason(*block));
        answer.help = Tr::tr("Heal this fault in the Faults panel.");
    } else {
        answer.reasons = disturbances(evidence.state, link);
        const Text words = answer.reasons.empty() ? Tr::tr("The link %1 → %2 is working normally.") : Tr::tr("The link %1 → %2 is up, but a fault drops or delays its messages.");
        answer.verdict = words.arg(text::of(link.from), text::of(link.to));
    }
    const std::vector<Reason> others = disturbances(evidence.state, {link.to, link.from});
    if (back)
        answer.reasons.push_back(blockReason(*back, link.to, link.from));
    else if (others.empty())
        answer.reasons.push_back({Tr::tr("The opposite direction, %1 → %2, is working.").arg(text::of(link.to), text::of(link.from)), {}, 0, LinkRef{link.to, link.from}, {}, Weight::Helps});
    else // one that acts both ways is told already
        std::for_each(others.begin(), others.end(), [&](const Reason& reason) { addOnce(answer.reasons, reason); });
    for (auto ended = evidence.state.ended.rbegin(); ended != evidence.state.ended.rend(); ++ended) {
        if (!ended->lost || ended->packet.from != link.from || ended->packet.to != link.to)
            continue;
        answer.reasons.push_back({Tr::tr("This link last lost a packet at %1: %2.").arg(text::clock(ended->endedAt), Narrator::cause(*ended->lost)), {}, ended->event, PacketRef{ended->packet.id}, {}, Weight::Plain});
        break;
    }
}

} // namespace ui::why
