// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/campaign.h"

#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/text.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

using Weight = Reason::Weight;
using Standing = Ballot::Standing;

bool isOwnVote(const trace::Event& event)
{
    const auto* vote = std::get_if<VoteDecided>(&event.body);
    return vote && vote->granted && vote->candidate == event.node;
}

bool isRequestOf(const Message& message, const Campaign& campaign)
{
    const auto* request = std::get_if<RequestVote>(&message);
    return request && request->pre == campaign.pre && request->term == campaign.term;
}

bool isGrantOf(const Message& message, const Campaign& campaign)
{
    const auto* yes = std::get_if<VoteAccepted>(&message);
    return yes && yes->pre == campaign.pre && yes->term == campaign.term;
}

// A pre-candidate needs no disk; a candidate's own vote counts when it is durable (dissertation §3.8). A vote for others
// that was sent is durable, too.
bool isOwnVoteDurable(const Evidence& evidence, const Campaign& campaign, const std::map<NodeId, Talk>& talks)
{
    if (campaign.pre || !isOn(evidence.state, Rule::DurableVote, campaign.candidate))
        return true;
    const NodeState* me = evidence.state.node(campaign.candidate);
    if (me && me->disk.durable.term == campaign.term && me->disk.durable.votedFor == campaign.candidate)
        return true;
    return std::any_of(talks.begin(), talks.end(), [](const auto& talk) { return talk.second.request.sent != 0; });
}

Citation citationOf(const Campaign& campaign)
{
    return campaign.pre ? cite::dissertation("9.6") : cite::paper("5.2");
}

std::size_t votesOf(const std::vector<Ballot>& ballots, const Half& half)
{
    return countOf(half, [&](const NodeId& id) {
        return std::any_of(ballots.begin(), ballots.end(), [&](const Ballot& ballot) { return ballot.voter == id && ballot.isGranted(); });
    });
}

// Of a voter that has not been heard.
Reason silence(const Evidence& evidence, const Campaign& campaign, const Ballot& ballot)
{
    const NodeId& voter = ballot.voter;
    const Text who = text::of(voter), candidate = text::of(campaign.candidate);
    const Trip& request = ballot.talk.request;
    const NodeState* node = evidence.state.node(voter);
    const bool goesOn = campaign.ended == 0;
    if (goesOn && node && !isRunning(node))
        return notRunning(evidence, *node);
    if (request.fate == Trip::Fate::Lost)
        return {Tr::tr("The request from %2 to %1 was lost at %3: %4.").arg(who, candidate, text::clock(request.endedAt), Narrator::cause(request.cause)),
                {}, request.ended, LinkRef{campaign.candidate, voter}, {}, Weight::Blocks};
    if (goesOn) {
        if (const ActiveFault* block = blockOf(evidence.state, campaign.candidate, voter))
            return blockReason(*block, campaign.candidate, voter);
    }
    if (!goesOn)
        return {request.fate == Trip::Fate::NotSent ? Tr::tr("%2 never sent a request to %1.").arg(who, candidate)
                                                    : Tr::tr("%1 did not handle the request from %2 before voting ended.").arg(who, candidate),
                {}, request.sent, NodeRef{voter}, {}, Weight::Plain};
    if (request.fate == Trip::Fate::Flying) {
        const auto flying = evidence.state.inFlight.find(request.packet);
        const bool isHeld = flying != evidence.state.inFlight.end() && flying->second.where == PacketPlace::Gate;
        return {isHeld ? Tr::tr("The request from %2 to %1 is being held.").arg(who, candidate)
                       : Tr::tr("The request from %2 has not reached %1 yet.").arg(who, candidate),
                {}, request.sent, PacketRef{request.packet}, {}, isHeld ? Weight::Blocks : Weight::Plain};
    }
    if (request.fate == Trip::Fate::Delivered)
        return {Tr::tr("%1 received the request from %2 at %3 and has not replied yet.").arg(who, candidate, text::clock(request.endedAt)), {}, request.ended, NodeRef{voter}, {}, Weight::Plain};
    return {Tr::tr("%1 has not asked %2 yet.").arg(candidate, who), {}, 0, NodeRef{voter}, {}, Weight::Plain};
}

Reason granted(const Evidence& evidence, const Campaign& campaign, const Ballot& ballot)
{
    const Text who = text::of(ballot.voter);
    const auto vote = evidence.as<VoteDecided>(ballot.decided);
    const Citation section = vote ? ui::reasons::of(EventBody(*vote)).citation : Citation();
    const Text why = vote ? Narrator::why(vote->why) : Text();
    if (ballot.standing == Standing::Granted)
        return {vote ? Tr::tr("%1 granted the request: %2.").arg(who, why) : Tr::tr("%1 granted the request.").arg(who), section, vote ? ballot.decided : ballot.talk.gotAt,
                NodeRef{ballot.voter}, {}, Weight::Helps};
    const Trip& reply = ballot.talk.reply;
    if (ballot.standing == Standing::GrantedLost)
        return {Tr::tr("%1 granted the request, but its reply was lost on %1 → %2 at %3: %4.")
                    .arg(who, text::of(campaign.candidate), text::clock(reply.endedAt), Narrator::cause(reply.cause)),
                section, reply.ended, LinkRef{ballot.voter, campaign.candidate}, {}, Weight::Blocks};
    if (campaign.ended != 0)
        return {Tr::tr("%1 granted the request, but voting ended before its reply arrived.").arg(who), section, ballot.decided, NodeRef{ballot.voter}, {}, Weight::Plain};
    if (reply.fate == Trip::Fate::Flying)
        return {Tr::tr("%1 granted the request, and its reply has not arrived yet.").arg(who), section, reply.sent, PacketRef{reply.packet}, {}, Weight::Plain};
    const NodeState* node = evidence.state.node(ballot.voter);
    if (node && !isRunning(node))
        return notRunning(evidence, *node);
    if (const ActiveFault* stall = stallOf(evidence.state, ballot.voter))
        return stalledDisk(*stall, ballot.voter);
    return {Tr::tr("%1 granted its vote and must make it durable before it replies.").arg(who), cite::dissertation("3.8"), ballot.decided,
            NodeRef{ballot.voter}, Rule::DurableVote, Weight::Plain};
}

Reason refused(const Evidence& evidence, const Ballot& ballot)
{
    const Text who = text::of(ballot.voter);
    const auto vote = evidence.as<VoteDecided>(ballot.decided);
    if (const auto ignored = evidence.as<MessageIgnored>(ballot.decided))
        return {Tr::tr("%1 ignored the request: %2.").arg(who, Narrator::why(ignored->why)), ui::reasons::of(ignored->why).citation, ballot.decided, NodeRef{ballot.voter}, {}, Weight::Blocks};
    if (!vote)
        return {Tr::tr("%1 denied the request.").arg(who), {}, 0, NodeRef{ballot.voter}, {}, Weight::Blocks};
    const auto info = ui::reasons::of(EventBody(*vote));
    return {Tr::tr("%1 denied the request: %2.").arg(who, Narrator::why(vote->why)), info.citation, ballot.decided, NodeRef{ballot.voter}, info.rule, Weight::Blocks};
}

// Nothing of an older term enters a leader's log.
bool hadConfiguration(const NodeState& node, Term term)
{
    const std::optional<Term> since = node.log.termAt(std::max(node.configurationIndex, node.log.baseIndex()));
    return node.role == Role::Leader && node.currentTerm == term && since && *since < term;
}

// Who counted for a node when it campaigned, at an event of the past. What it has now, unless that came later.
Configuration configurationThen(const Evidence& evidence, const NodeId& id, Term term, std::uint64_t n)
{
    const Evidence::Events changes = evidence.all<ConfigurationTaken>(id);
    const NodeState* node = evidence.state.node(id);
    if (node && hadConfiguration(*node, term))
        return node->configuration;
    if (const std::uint64_t newest = evidence.last(changes); newest > n) {
        if (const auto then = evidence.as<ConfigurationTaken>(evidence.last(changes, {}, {}, n)))
            return then->configuration;
    }
    return node ? node->configuration : Configuration();
}

// Voters beyond the first ones, whose part in a campaign is the same.
Reason furtherOnes(const Campaign& campaign, Standing standing, const std::vector<NodeId>& voters)
{
    const int count = static_cast<int>(voters.size());
    const Text who = nodesInRows(voters);
    Reason reason{{}, citationOf(campaign), 0, NodeRef{campaign.candidate}, {}, Weight::Plain};
    switch (standing) {
    case Standing::Own:
    case Standing::OwnNotDurable: break; // one at most
    case Standing::Granted:
        reason.sentence = Tr::tr("%n more voters granted the request: %1.", nullptr, count).arg(who);
        reason.weight = Weight::Helps;
        break;
    case Standing::GrantedInFlight:
    case Standing::GrantedLost: reason.sentence = Tr::tr("%n more voters granted the request, but their replies were not received: %1.", nullptr, count).arg(who); break;
    case Standing::Refused:
        reason.sentence = Tr::tr("%n more voters denied the request: %1.", nullptr, count).arg(who);
        reason.weight = Weight::Blocks;
        break;
    case Standing::NotHeard: reason.sentence = Tr::tr("There is no reply from %n more voters: %1.", nullptr, count).arg(who); break;
    }
    return reason;
}

} // namespace

std::optional<Campaign> lastCampaign(const Evidence& evidence, const std::optional<NodeId>& candidate, std::uint64_t upTo)
{
    const std::string key = "campaign " + (candidate ? candidate->toString() : std::string("*"));
    const std::uint64_t began = evidence.last(evidence.all<VoteDecided>(candidate.value_or(NodeId())), key, isOwnVote, upTo);
    const auto event = evidence.event(began);
    if (!event)
        return std::nullopt;
    const auto& vote = std::get<VoteDecided>(event->body);
    Campaign campaign{event->node, vote.term, vote.pre, began, 0, configurationThen(evidence, event->node, vote.term, began)};
    campaign.ended = evidence.first(evidence.all<RoleChanged, TermChanged, Stopped, VoteDecided>(campaign.candidate), began + 1, evidence.state.n, [&](const trace::Event& later) {
        return !std::holds_alternative<VoteDecided>(later.body) || isOwnVote(later);
    });
    return campaign;
}

std::vector<Ballot> ballotsOf(const Evidence& evidence, const Campaign& campaign)
{
    const std::uint64_t to = campaign.ended == 0 ? evidence.state.n : campaign.ended;
    const auto talks = evidence.talks(
        Category::Elections, campaign.candidate, campaign.began, to, [&](const Message& m) { return isRequestOf(m, campaign); }, [&](const Message& m) { return isGrantOf(m, campaign); });
    std::map<NodeId, std::pair<std::uint64_t, bool>> decisions;
    evidence.each(evidence.all<VoteDecided, MessageIgnored>(), campaign.began, to, [&](const trace::Event& event) {
        const auto* vote = std::get_if<VoteDecided>(&event.body);
        if (vote && vote->candidate == campaign.candidate && vote->pre == campaign.pre && vote->term == campaign.term)
            decisions[event.node] = {event.n, vote->granted};
        const auto* ignored = std::get_if<MessageIgnored>(&event.body); // of an older term, or no voter
        const MessageKind kind = campaign.pre ? MessageKind::PreVote : MessageKind::RequestVote;
        if (ignored && ignored->from == campaign.candidate && ignored->message == kind)
            decisions.insert({event.node, {event.n, false}});
    });
    std::vector<Ballot> ballots;
    for (const NodeId& voter : votersOf(campaign.configuration)) {
        Ballot ballot;
        ballot.voter = voter;
        if (const auto talk = talks.find(voter); talk != talks.end())
            ballot.talk = talk->second;
        const auto decision = decisions.find(voter);
        if (decision != decisions.end())
            ballot.decided = decision->second.first;
        if (voter == campaign.candidate)
            ballot.standing = isOwnVoteDurable(evidence, campaign, talks) ? Standing::Own : Standing::OwnNotDurable;
        else if (decision != decisions.end() && !decision->second.second)
            ballot.standing = Standing::Refused;
        else if (ballot.talk.gotReply)
            ballot.standing = Standing::Granted;
        else if (decision != decisions.end())
            ballot.standing = ballot.talk.reply.fate == Trip::Fate::Lost ? Standing::GrantedLost : Standing::GrantedInFlight;
        ballots.push_back(std::move(ballot));
    }
    return ballots;
}

void tellBallots(const Evidence& evidence, const Campaign& campaign, std::vector<Reason>& reasons)
{
    const std::vector<Ballot> ballots = ballotsOf(evidence, campaign);
    const std::vector<Half> halves = halvesOf(campaign.configuration, evidence.state, campaign.candidate);
    if (halves.size() > 1) {
        for (const Half& half : halves) {
            const Text words = half.which == Half::Which::Old ? Tr::tr("Old configuration (%1): %2 granted, %3 needed.")
                                                                 : Tr::tr("New configuration (%1): %2 granted, %3 needed.");
            const std::size_t have = votesOf(ballots, half);
            reasons.push_back({words.arg(text::nodes(half.voters), text::of(have), text::of(half.needed)), cite::paper("6"), 0, NodeRef{campaign.candidate}, Rule::JointConsensus,
                               have >= half.needed ? Weight::Helps : Weight::Blocks});
        }
    }
    constexpr std::size_t many = 12, told = 3; // of many voters the first of each standing are told one by one
    std::map<Standing, std::vector<NodeId>> alike;
    const Text candidate = text::of(campaign.candidate);
    for (const Ballot& ballot : ballots) {
        alike[ballot.standing].push_back(ballot.voter);
        if (ballots.size() > many && alike[ballot.standing].size() > told)
            continue;
        switch (ballot.standing) {
        case Standing::Own:
            reasons.push_back({(campaign.pre ? Tr::tr("%1 counted its own pre-vote.") : Tr::tr("%1 voted for itself.")).arg(candidate), citationOf(campaign), campaign.began, NodeRef{campaign.candidate}, {}, Weight::Helps});
            break;
        case Standing::OwnNotDurable:
            reasons.push_back({Tr::tr("%1 voted for itself and must make that vote durable before it goes on.").arg(candidate), cite::dissertation("3.8"),
                               campaign.began, NodeRef{campaign.candidate}, Rule::DurableVote, Weight::Blocks});
            if (const ActiveFault* stall = stallOf(evidence.state, campaign.candidate); stall && campaign.ended == 0)
                reasons.push_back(stalledDisk(*stall, campaign.candidate));
            break;
        case Standing::Granted:
        case Standing::GrantedInFlight:
        case Standing::GrantedLost: reasons.push_back(granted(evidence, campaign, ballot)); break;
        case Standing::Refused: reasons.push_back(refused(evidence, ballot)); break;
        case Standing::NotHeard: reasons.push_back(silence(evidence, campaign, ballot)); break;
        }
    }
    for (const auto& [standing, voters] : alike) {
        if (ballots.size() > many && voters.size() > told)
            reasons.push_back(furtherOnes(campaign, standing, {voters.begin() + told, voters.end()}));
    }
    const std::vector<NodeId>& learners = campaign.configuration.learners;
    if (!learners.empty())
        reasons.push_back({Tr::tr("Learners do not vote: %1.").arg(text::nodes(learners)), cite::paper("6"), 0, {}, {}, Weight::Plain});
}

Text campaignWords(const Evidence& evidence, const Campaign& campaign)
{
    const std::vector<Ballot> ballots = ballotsOf(evidence, campaign);
    const std::vector<Half> halves = halvesOf(campaign.configuration, evidence.state, campaign.candidate);
    const Text who = text::of(campaign.candidate), term = text::of(campaign.term);
    if (halves.size() != 1)
        return (campaign.pre ? Tr::tr("For term %2, %1 needs a majority of pre-votes in both the old and the new configuration.")
                             : Tr::tr("To win term %2, %1 needs a majority in both the old and the new configuration.")).arg(who, term);
    const bool isOpen = campaign.ended == 0;
    const Text words = campaign.pre ? (isOpen ? Tr::tr("%1 is requesting pre-votes for term %2 and has %3 of the %4 it needs.") : Tr::tr("%1 requested pre-votes for term %2 and got %3 of the %4 it needed."))
                                       : (isOpen ? Tr::tr("%1 is requesting votes for term %2 and has %3 of the %4 it needs.") : Tr::tr("%1 requested votes for term %2 and got %3 of the %4 it needed."));
    return words.arg(who, term, text::of(votesOf(ballots, halves.front())), text::of(halves.front().needed));
}

Reason campaignReason(const Evidence& evidence, const Campaign& campaign)
{
    return {campaignWords(evidence, campaign), campaign.configuration.isJoint() ? cite::paper("6") : citationOf(campaign), campaign.began, NodeRef{campaign.candidate}, {}, Weight::Plain};
}

std::optional<Reason> endOf(const Evidence& evidence, const Campaign& campaign)
{
    const auto event = evidence.event(campaign.ended);
    if (!event)
        return std::nullopt;
    const Text who = text::of(campaign.candidate), when = text::clock(event->t);
    Reason reason{{}, {}, campaign.ended, NodeRef{campaign.candidate}, {}, Weight::Plain};
    if (const auto* role = std::get_if<RoleChanged>(&event->body)) {
        reason.sentence = Tr::tr("%1 stopped collecting votes at %2: %3.").arg(who, when, Narrator::why(role->why));
        reason.citation = ui::reasons::of(role->why).citation;
    } else if (const auto* term = std::get_if<TermChanged>(&event->body)) {
        if (std::holds_alternative<raft::why::HigherTerm>(term->why))
            reason.sentence = Tr::tr("%1 stopped collecting votes at %2: %3.").arg(who, when, Narrator::why(term->why));
        else
            reason.sentence = Tr::tr("%1 started a new election at %2: %3.").arg(who, when, evidence.whyOf(campaign.ended, term->why));
        reason.citation = ui::reasons::of(term->why).citation;
    } else if (const auto* stopped = std::get_if<Stopped>(&event->body)) {
        reason.sentence = Tr::tr("%1 went down at %2: %3.").arg(who, when, Narrator::why(stopped->why));
    } else {
        reason.sentence = Tr::tr("%1 tried again at %2.").arg(who, when);
    }
    return reason;
}

} // namespace ui::why
