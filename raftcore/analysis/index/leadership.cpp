// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/leadership.h"

#include <algorithm>
#include <set>

namespace raft::index {

Downtime downtimeOf(const LeaderSpans& spans, Time end)
{
    Downtime downtime;
    for (std::size_t i = 0; i < spans.size() && spans[i].from < end; ++i) {
        if (spans[i].leader)
            continue;
        const Duration length =
            (i + 1 < spans.size() ? std::min(spans[i + 1].from, end) : end) - spans[i].from;
        downtime.total += length;
        downtime.longest = std::max(downtime.longest, length);
        ++downtime.times;
    }
    return downtime;
}

std::optional<Term> Leadership::candidacyIn(const trace::Event& event) const
{
    if (const auto* role = std::get_if<RoleChanged>(&event.body);
        role && role->to == Role::Candidate && !event.node.isEmpty())
        return role->term;
    const auto* vote = std::get_if<VoteDecided>(&event.body);
    if (!vote || vote->pre || vote->candidate != event.node)
        return std::nullopt;
    const auto earlier = m_candidates.find(event.node);
    return earlier != m_candidates.end() && earlier->second.term < vote->term ? std::optional(vote->term)
                                                                              : std::nullopt;
}

Election::Result Election::result() const
{
    if (hasLeader)
        return Result::Won;
    if (needed == 0)
        return isSplit() ? Result::Split : Result::TooFewVotes;
    std::map<NodeId, std::size_t> votes;
    std::set<NodeId> voted, asked;
    for (const Ballot& ballot : ballots) {
        asked.insert(ballot.voter);
        if (!ballot.isGranted)
            continue;
        voted.insert(ballot.voter);
        if (++votes[ballot.candidate] >= needed)
            return Result::VotesMissed;
    }
    if (voted.size() >= needed)
        return Result::Split;
    return asked.size() >= needed ? Result::LogBehind : Result::TooFewVotes;
}

Leadership::Tally Leadership::tally() const
{
    Tally all;
    for (const auto& [term, election] : m_elections) {
        if (term.isZero()) {
            all.won += static_cast<std::uint64_t>(std::ranges::count(m_reigns, term, &Reign::term));
            all.failed += election.candidates - m_termlessWins;
        } else {
            ++(election.hasLeader ? all.won : all.failed);
            all.split += election.isSplit() ? 1U : 0U;
        }
    }
    return all;
}

void Leadership::noteBallot(const trace::Event& event, bool isCandidacy)
{
    const auto* vote = std::get_if<VoteDecided>(&event.body);
    if (vote == nullptr || vote->pre
        || (!vote->granted && !std::holds_alternative<why::LogBehind>(vote->why)))
        return;
    if (!isCandidacy && !m_elections.contains(vote->term))
        return;
    std::vector<Ballot>& ballots = m_elections[vote->term].ballots;
    if (std::ranges::none_of(ballots, [&](const Ballot& each) {
            return each.voter == event.node && each.candidate == vote->candidate
                && each.isGranted == vote->granted;
        }))
        ballots.push_back({event.node, vote->candidate, vote->granted, event.n});
}

std::optional<Duration> Leadership::observe(const trace::Event& event, std::size_t needed)
{
    if (m_claims.empty())
        m_claims.push_back({event.t});
    const auto* role = std::get_if<RoleChanged>(&event.body);
    const bool restarts = holdsAny<trace::Started, trace::Stopped>(event.body);
    const std::optional<Term> candidacy = candidacyIn(event);
    noteBallot(event, candidacy.has_value());
    if ((!role && !restarts && !candidacy) || event.node.isEmpty())
        return std::nullopt;

    if (const auto claim = m_claimants.extract(event.node)) {
        m_reigns[claim.mapped()].to = event.t;
        m_reigns[claim.mapped()].ended = event.n;
    }
    std::optional<Duration> took;
    const auto earlier = m_candidates.extract(event.node);
    if (candidacy) {
        m_candidates[event.node] = {*candidacy, event.t};
        Election& election = m_elections[*candidacy];
        if (election.candidates++ == 0) {
            election.begun = event.t;
            election.needed = needed;
        }
        if (election.event == 0)
            election.event = event.n;
        // Another program's trace need not show a candidate's own vote.
        if (!std::ranges::contains(election.ballots, event.node, &Ballot::voter))
            election.ballots.push_back({event.node, event.node, true, event.n});
    } else if (role && role->to == Role::Leader) {
        m_claimants[event.node] = m_reigns.size();
        m_reigns.push_back({role->term, event.node, event.t, std::nullopt, event.n});
        Election& election = m_elections[role->term];
        if (election.event == 0)
            election.event = event.n;
        const bool isFirstLeader = !std::exchange(election.hasLeader, true);
        if (earlier && earlier.mapped().term.isZero()) {
            took = event.t - earlier.mapped().begun;
            ++m_termlessWins;
        } else if (isFirstLeader && election.candidates > 0 && !role->term.isZero()) {
            took = event.t - election.begun;
        }
    }

    LeaderSpan span{event.t};
    for (const auto& [node, reign] : m_claimants) {
        if (!span.leader || m_reigns[reign].term > span.term)
            span = {event.t, node, m_reigns[reign].term};
    }
    extend(m_claims, span);
    return took;
}

} // namespace raft::index
