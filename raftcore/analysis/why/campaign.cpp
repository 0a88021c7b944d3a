// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/campaign.h"

#include "raftcore/analysis/why/predictions.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

enum class Ballot : std::uint8_t {
    Counted,
    DeniedForLog,
    DeniedForVote,
    DeniedForLeader,
    Denied,
    RequestLost,
    Lost,
    UnderWay,
    Silent
};

bool isOwnVote(const Event& event)
{
    const auto* vote = std::get_if<VoteDecided>(&event.body);
    return vote && vote->granted && vote->candidate == event.node;
}

std::optional<Term> termOfLateVote(const Event& event)
{
    const auto& ignored = std::get<MessageIgnored>(event.body);
    const auto* stale = std::get_if<raft::why::StaleTerm>(&ignored.why);
    return stale && ignored.message == MessageKind::VoteAccepted ? std::optional(stale->messageTerm)
                                                                 : std::nullopt;
}

Ballot ballotOf(const std::optional<VoteDecided>& vote, const Talk& talk)
{

    if (!vote)
        return talk.request.fate == Trip::Fate::Lost ? Ballot::RequestLost : Ballot::Silent;
    if (vote->granted)
        return talk.reply.fate == Trip::Fate::Lost ? Ballot::Lost : Ballot::UnderWay;
    return std::holds_alternative<raft::why::LogBehind>(vote->why)   ? Ballot::DeniedForLog
        : std::holds_alternative<raft::why::AlreadyVoted>(vote->why) ? Ballot::DeniedForVote
        : std::holds_alternative<raft::why::LeaderAlive>(vote->why)  ? Ballot::DeniedForLeader
                                                                     : Ballot::Denied;
}

std::map<Ballot, Nodes> ballotsOf(const Evidence& evidence, const Campaign& campaign)
{
    const std::uint64_t to = campaign.ended == 0 ? evidence.state.n : campaign.ended;
    const auto belongs = [&](const auto* each) {
        return each && each->pre == campaign.pre && each->term == campaign.term;
    };
    // All rounds of pre-votes ask for one term, so a late reply to an earlier round counts too.
    const Evidence::Events rises = evidence.all<TermChanged>(campaign.candidate);
    auto talks = evidence.talks(
        Category::Elections, campaign.candidate, campaign.pre ? rises.before(campaign.began) : campaign.began,
        to, [&](const Message& m) { return belongs(std::get_if<RequestVote>(&m)); },
        [&](const Message& m) { return belongs(std::get_if<VoteAccepted>(&m)); });
    std::map<NodeId, std::optional<VoteDecided>> votes;
    evidence.each(evidence.all<VoteDecided>(), campaign.began, to, [&](const Event& event) {
        if (const auto& vote = std::get<VoteDecided>(event.body);
            belongs(&vote) && vote.candidate == campaign.candidate)
            votes[event.node] = vote;
    });
    std::map<Ballot, Nodes> ballots;
    for (const NodeId& voter : votersOf(campaign.configuration)) {
        const bool isCounted = voter == campaign.candidate || talks[voter].gotAt > campaign.began;
        const Ballot ballot = isCounted ? Ballot::Counted : ballotOf(votes[voter], talks[voter]);
        ballots[ballot == Ballot::UnderWay && campaign.ended != 0 ? Ballot::Silent : ballot].push_back(voter);
    }
    return ballots;
}

void tellAbsentVoters(Draft& draft, const NodeState& candidate)
{
    auto voters = draft.judge.canWin(candidate).voters;
    std::erase_if(voters, [](const auto& each) { return each.obstacle < raft::index::Obstacle::Paused; });
    tellObstacles(draft, {}, voters);
}

// The first answer of a voter in this election that passes the test, in the narrator's words.
void tellVote(Draft& draft, const Campaign& campaign, const Evidence::Test& test)
{
    const auto isIt = [&](const Event& event) {
        const auto& vote = std::get<VoteDecided>(event.body);
        return vote.candidate == campaign.candidate && vote.term == campaign.term && vote.pre == campaign.pre
            && test(event);
    };
    const std::uint64_t to = campaign.ended != 0 ? campaign.ended : draft.state.n;
    if (const std::uint64_t n =
            draft.evidence.first(draft.evidence.all<VoteDecided>(), campaign.began, to, isIt);
        n != 0)
        draft.say(says::happenedAt({n}, {n}));
}

} // namespace

void tellVoteForStaleLog(Draft& draft, const Campaign& campaign)
{
    tellVote(draft, campaign, [](const Event& event) {
        const auto* logs = std::get_if<raft::why::LogUpToDate>(&std::get<VoteDecided>(event.body).why);
        if (logs == nullptr)
            return false;
        const auto& [candidateTerm, candidateIndex, ownTerm, ownIndex] = *logs;
        return std::pair(candidateTerm, candidateIndex) < std::pair(ownTerm, ownIndex);
    });
}

std::optional<Campaign> lastCampaign(const Evidence& evidence, const NodeId& candidate, std::uint64_t upTo)
{
    const auto own = evidence.event(evidence.last(evidence.all<VoteDecided>(candidate), {}, isOwnVote, upTo));
    if (!own)
        return std::nullopt;
    const auto& vote = std::get<VoteDecided>(own->body);
    const auto ends = [](const Event& later) {
        return !std::holds_alternative<VoteDecided>(later.body) || isOwnVote(later);
    };
    return Campaign{own->node,
                    vote.term,
                    vote.pre,
                    own->n,
                    evidence.first(evidence.all<RoleChanged, TermChanged, Stopped, VoteDecided>(own->node),
                                   own->n + 1, evidence.state.n, ends),
                    configurationAt(evidence, own->node, own->n)};
}

Nodes votesOf(const Evidence& evidence, const Campaign& campaign)
{
    return ballotsOf(evidence, campaign)[Ballot::Counted];
}

bool tellSplitVote(Draft& draft, Term term)
{
    const Evidence& evidence = draft.evidence;
    const Evidence::Events rises = evidence.all(raft::index::Milestone::Term);
    const auto isEarlier = [term](const Event& event) {
        const auto* rise = std::get_if<TermChanged>(&event.body);
        return rise == nullptr || rise->to <= term;
    };
    std::map<NodeId, NodeId> choices; // of each voter
    const auto* next = lastLeadership(evidence, draft.state.n);
    if (next != nullptr && next->term == term)
        return false;
    const std::uint64_t end = next != nullptr && next->term > term ? next->elected : draft.state.n;
    evidence.each(evidence.all<VoteDecided>(), evidence.last(rises, {}, isEarlier), draft.state.n,
                  [&](const Event& event) {
                      if (const auto& vote = std::get<VoteDecided>(event.body);
                          vote.term == term && vote.granted && !vote.pre)
                          choices[event.node] = vote.candidate;
                  });
    Nodes rivals;
    for (const auto& [voter, candidate] : choices) {
        if (voter == candidate && draft.judge.reachesMajority(*draft.state.node(candidate)))
            rivals.push_back(candidate);
    }
    const auto isEnough = [&](const Nodes& candidates) {
        const NodeId& counter = candidates.front();
        return draft.judge
            .count(counter, configurationAt(evidence, counter, end),
                   [&](const NodeId& id) { return choices.contains(id) && std::ranges::contains(candidates, choices[id]); })
            .isEnough();
    };
    if (rivals.size() < 2 || std::ranges::any_of(rivals, [&](const NodeId& id) { return isEnough({id}); }))
        return false;
    const bool isOpen = std::ranges::any_of(draft.state.nodes, [&](const NodeState& node) {
        return node.role == Role::Candidate && node.currentTerm == term
            && draft.judge.canWinItsElection(node);
    });
    if (!isOpen && !isEnough(rivals))
        return false;
    // While a rival still waits, a voter that comes back can decide the election.
    const bool isOver = std::ranges::none_of(rivals, [&](const NodeId& id) {
        return draft.state.node(id)->role == Role::Candidate && draft.state.node(id)->currentTerm == term;
    });
    draft.say((isOpen ? says::rivals : isOver ? says::splitVote : says::splitSoFar)(rivals, term));
    const RaftTuning& tuning = draft.state.tuningOf(rivals.front());
    const Duration range = isOn(draft.state, Rule::RandomTimeouts, rivals.front())
        ? tuning.electionTimeoutMax - tuning.electionTimeoutMin
        : Duration();
    if (range < usualVoteTime(evidence) && !draft.state.electionsByHand)
        draft.say(range == Duration::zero() ? says::equalTimeouts(rivals.front())
                                            : says::narrowTimeouts(range, rivals.front()));
    if (!isOpen && !isOver)
        tellAbsentVoters(draft, *draft.state.node(rivals.front()));
    return true;
}

bool tellLateVote(Draft& draft, std::uint64_t since)
{
    const Evidence& evidence = draft.evidence;
    const Evidence::Events ignored = evidence.all<MessageIgnored>();
    const auto latest = evidence.event(evidence.last(
        ignored, "late vote", [](const Event& event) { return termOfLateVote(event).has_value(); }));
    if (!latest || latest->n < since)
        return false;
    const auto isOfIt = [&](const Event& each) {
        return isOwnVote(each) && std::get<VoteDecided>(each.body).term == termOfLateVote(*latest);
    };
    const auto campaign =
        lastCampaign(evidence, latest->node,
                     evidence.last(evidence.all<VoteDecided>(latest->node), {}, isOfIt, latest->n));
    if (!campaign || campaign->ended == 0)
        return false;
    // A voter repeats its vote for each repeated request, so only the first copy tells how long a vote takes.
    const Nodes counted = votesOf(evidence, *campaign);
    const auto isNew = [&](const Event& event) {
        return termOfLateVote(event) == campaign->term
            && !std::ranges::contains(counted, std::get<MessageIgnored>(event.body).from);
    };
    const auto first = evidence.event(
        evidence.first(evidence.all<MessageIgnored>(latest->node), campaign->ended, latest->n, isNew));
    const Time began = evidence.timeOf(campaign->began);
    // A vote that was quicker than the timeout came late only because a rival cut that election short.
    if (!first || first->t - began < draft.state.tuningOf(first->node).electionTimeoutMin)
        return false;
    draft.say(says::voteCameLate(first->node, first->t - began, evidence.timeOf(campaign->ended) - began,
                                 {first->n}, {campaign->began}));
    return true;
}

void tellCount(Draft& draft, const Campaign& campaign)
{
    if (campaign.pre && campaign.ended != 0)
        return;
    const Nodes votes = votesOf(draft.evidence, campaign);
    const auto count = draft.judge.count(campaign.candidate, campaign.configuration,
                                         [&](const NodeId& id) { return std::ranges::contains(votes, id); });
    const auto& kind = campaign.pre ? says::asksForPreVotes
        : campaign.ended == 0       ? says::asksForVotes
                                    : says::askedForVotes;
    draft.say(kind(campaign.candidate, campaign.term, count.have, count.needed, {campaign.began}));
}

void tellMissingVotes(Draft& draft, const Campaign& campaign)
{
    const NodeId& candidate = campaign.candidate;
    if (campaign.ended == 0 && !campaign.pre && draft.state.node(candidate)->disk.durable.term < campaign.term
        && isOn(draft.state, Rule::DurableVote, candidate))
        draft.say(says::termNotDurable(candidate, campaign.term));
    const std::map<Ballot, const Fact<Nodes, NodeId, At>*> kinds{
        {Ballot::DeniedForLog, &says::deniedForLog},
        {Ballot::DeniedForVote, &says::deniedForVote},
        {Ballot::DeniedForLeader, &says::deniedForLeader},
        {Ballot::RequestLost, &says::requestsLost},
        {Ballot::Lost, &says::votesLost},
        campaign.ended == 0 ? std::pair(Ballot::UnderWay, &says::votesUnderWay)
                            : std::pair(Ballot::Silent, &says::votesTooLate)};
    for (const auto& [ballot, voters] : ballotsOf(draft.evidence, campaign)) {
        if (kinds.contains(ballot))
            draft.say((*kinds.at(ballot))(voters, candidate, {campaign.began}));
        else if (ballot == Ballot::Denied)
            tellVote(draft, campaign,
                     [voter = voters.front()](const Event& event) { return event.node == voter; });
    }
}

void tellStartOfElection(Draft& draft, std::uint64_t n)
{
    const Evidence& evidence = draft.evidence;
    const auto rise = evidence.as<TermChanged>(n);
    if (!rise || std::holds_alternative<raft::why::Unknown>(rise->why))
        return;
    const NodeId node = evidence.event(n)->node;
    const std::uint64_t asked = evidence.all<RoleChanged>(node).before(n);
    draft.say(std::holds_alternative<raft::why::PreVoteWon>(rise->why)
                  ? says::startedPreVote(node, {asked}, {asked})
                  : says::startedElection(node, rise->to, {n}, {n}));
}

} // namespace ui::why
