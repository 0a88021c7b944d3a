// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/votewatch.h"

namespace raft::index {

namespace {

std::uint16_t bitOf(VoteFact::Kind kind)
{
    return static_cast<std::uint16_t>(1U << static_cast<unsigned>(kind));
}

} // namespace

VoteWatch::VoteWatch(const trace::Header& header, VoteFacts& facts)
    : m_facts(&facts)
    , m_knowsDisks(header.knows(trace::Known::Disks))
{
    if (!header.knows(trace::Known::Faults)) // A log may begin long after its node.
        return;
    for (const NodeId& id : header.nodes)
        m_nodes[id].absence = VoteFact::Kind::Down;
}

VoteWatch::Campaign& VoteWatch::campaignOf(const NodeId& candidate, bool isPre)
{
    Node& node = m_nodes[candidate];
    return isPre ? node.preVote : node.election;
}

void VoteWatch::add(const VoteFact& fact)
{
    if (fact.term.isZero()) // A log has not named the term.
        return;
    Campaign& campaign = campaignOf(fact.candidate, fact.isPre);
    if (fact.term > campaign.term)
        campaign = {fact.term, std::nullopt, {}};
    if (fact.term == campaign.term) {
        std::uint16_t& kinds = campaign.kinds[fact.voter];
        if ((kinds & bitOf(fact.kind)) != 0)
            return;
        // A voter that has forgotten its vote is as new.
        kinds = fact.kind == VoteFact::Kind::Forgotten ? 0 : kinds | bitOf(fact.kind);
    }
    m_facts->push_back(fact);
    const bool isVote = fact.kind == VoteFact::Kind::Began || fact.kind == VoteFact::Kind::Granted;
    if (isVote && !fact.isPre && m_knowsDisks)
        m_nodes[fact.voter].unsent.push_back(fact);
}

void VoteWatch::begin(VoteFact own, Time now, const Configuration& configuration, std::size_t needed)
{
    Campaign& campaign = campaignOf(own.candidate, own.isPre);
    if (campaign.term == own.term && campaign.began == now) // Its new role and its vote both report it.
        return;
    campaign = {own.term, now, {}};
    own.needed = static_cast<std::uint16_t>(needed);
    own.voters = static_cast<std::uint16_t>(configuration.voters.size());
    add(own);
    for (const NodeId& voter : configuration.members()) {
        if (const auto absence = m_nodes[voter].absence; absence && configuration.isVoter(voter))
            add({own.event, own.term, voter, own.candidate, *absence, own.isPre});
    }
}

void VoteWatch::restart(const trace::Event& event, const trace::Started& started)
{
    std::vector<VoteFact> kept;
    for (const VoteFact& vote : std::exchange(m_nodes[event.node].unsent, {})) {
        if (vote.term < started.term || (vote.term == started.term && started.votedFor == vote.candidate))
            kept.push_back(vote);
        else
            add({event.n, vote.term, vote.voter, vote.candidate, VoteFact::Kind::Forgotten});
    }
    m_nodes[event.node].unsent = std::move(kept);
    m_nodes[event.node].absence.reset();
}

void VoteWatch::take(const trace::Event& event, std::optional<Term> candidacy,
                     const Configuration& configuration, const std::function<std::size_t()>& votesNeeded)
{
    using Kind = VoteFact::Kind;
    const auto own = [&event](Term term, Kind kind, bool isPre) {
        return VoteFact{event.n, term, event.node, event.node, kind, isPre};
    };
    if (const auto* role = std::get_if<RoleChanged>(&event.body)) {
        m_nodes[event.node].isCandidate = role->to == Role::Candidate;
        if (role->to == Role::PreCandidate && !role->term.isZero())
            begin(own(role->term.next(), Kind::Began, true), event.t, configuration, votesNeeded());
        else if (role->to == Role::Leader)
            add(own(role->term, Kind::Won, false));
        else if (role->from == Role::PreCandidate && role->to == Role::Candidate)
            add(own(role->term, Kind::Won, true));
    } else if (const auto* vote = std::get_if<VoteDecided>(&event.body)) {
        if (vote->candidate != event.node)
            add({event.n, vote->term, event.node, vote->candidate,
                 vote->granted ? Kind::Granted : Kind::Denied, vote->pre, trace::denialOf(vote->why)});
        else if (vote->pre)
            begin(own(vote->term, Kind::Began, true), event.t, configuration, votesNeeded());
        else if (!candidacy && vote->granted)
            add(own(vote->term, Kind::Began, false));
    } else if (const auto* started = std::get_if<trace::Started>(&event.body)) {
        restart(event, *started);
    } else if (std::holds_alternative<trace::Stopped>(event.body)) {
        Node& node = m_nodes[event.node];
        node.absence = Kind::Down;
        if (std::exchange(node.isCandidate, false))
            add(own(node.election.term, Kind::Crashed, false));
    } else if (std::holds_alternative<trace::Paused>(event.body)) {
        m_nodes[event.node].absence = Kind::Paused;
    } else if (std::holds_alternative<trace::Resumed>(event.body)) {
        m_nodes[event.node].absence.reset();
    }
    if (candidacy)
        begin(own(*candidacy, Kind::Began, false), event.t, configuration, votesNeeded());
}

void VoteWatch::violated(const trace::Violated& violation, std::uint64_t event)
{
    const bool isOfVoter = violation.property == trace::Property::OneVote && !violation.nodes.empty();
    if (!violation.term.isZero() && (isOfVoter || violation.property == trace::Property::ElectionSafety))
        m_facts->push_back({event, violation.term, isOfVoter ? violation.nodes.front() : NodeId(), NodeId(),
                            VoteFact::Kind::Violated});
}

void VoteWatch::sent(const Route& route)
{
    if (route.kind != MessageKind::RequestVote && route.kind != MessageKind::VoteAccepted)
        return;
    const NodeId& candidate = route.kind == MessageKind::RequestVote ? route.from : route.to;
    std::erase_if(m_nodes[route.from].unsent, [&](const VoteFact& vote) {
        return vote.term == route.term && vote.candidate == candidate;
    });
}

void VoteWatch::ended(const Route& route, std::optional<LossCause> loss, std::uint64_t event)
{
    using enum MessageKind;
    using Kind = VoteFact::Kind;
    if (route.kind == RequestVote || route.kind == PreVote) {
        const Kind ifLost = loss == LossCause::ReceiverDown ? Kind::Down : Kind::RequestLost;
        add({event, route.term, route.to, route.from, loss ? ifLost : Kind::Asked, route.kind == PreVote});
    } else if (route.kind == VoteAccepted || route.kind == PreVoteAccepted) {
        add({event, route.term, route.from, route.to, loss ? Kind::GrantLost : Kind::GrantReceived,
             route.kind == PreVoteAccepted});
    } else if (loss) {
        return;
    } else if (route.kind == VoteRejected || route.kind == PreVoteRejected) {
        // A denial bears its sender's term, and not the one that was asked for.
        const bool isPre = route.kind == PreVoteRejected;
        Campaign& campaign = campaignOf(route.to, isPre);
        if ((campaign.kinds[route.from] & bitOf(Kind::Denied)) != 0)
            add({event, campaign.term, route.from, route.to, Kind::DenialReceived, isPre});
    } else if (route.kind == AppendEntries || route.kind == Heartbeat || route.kind == InstallSnapshot) {
        auto& followed = m_nodes[route.to].followed;
        if (route.term >= followed.first && followed != std::pair(route.term, route.from)) {
            followed = {route.term, route.from};
            add({event, route.term, route.to, route.from, Kind::Followed});
        }
    }
}

} // namespace raft::index
