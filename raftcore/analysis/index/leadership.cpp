// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/leadership.h"

#include <algorithm>

namespace raft::index {

Outage outageOf(const LeaderSpans& spans, Time end)
{
    Outage outage;
    for (std::size_t i = 0; i < spans.size() && spans[i].from < end; ++i) {
        if (spans[i].leader)
            continue;
        const Duration length =
            (i + 1 < spans.size() ? std::min(spans[i + 1].from, end) : end) - spans[i].from;
        outage.total += length;
        outage.longest = std::max(outage.longest, length);
        ++outage.times;
    }
    return outage;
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
    return earlier != m_candidates.end() && earlier->second < vote->term ? std::optional(vote->term)
                                                                         : std::nullopt;
}

std::optional<Duration> Leadership::observe(const trace::Event& event)
{
    if (m_claims.empty())
        m_claims.push_back({event.t});
    const auto* role = std::get_if<RoleChanged>(&event.body);
    const bool restarts = std::holds_alternative<trace::Started>(event.body)
        || std::holds_alternative<trace::Stopped>(event.body);
    const std::optional<Term> candidacy = candidacyIn(event);
    if ((!role && !restarts && !candidacy) || event.node.isEmpty())
        return std::nullopt;

    if (const auto claim = m_claimants.extract(event.node)) {
        m_reigns[claim.mapped()].to = event.t;
        m_reigns[claim.mapped()].ended = event.n;
    }
    std::optional<Duration> took;
    m_candidates.erase(event.node);
    if (candidacy) {
        m_candidates[event.node] = *candidacy;
        Election& election = m_elections[*candidacy];
        if (election.candidates++ == 0)
            election.begun = event.t;
    } else if (role && role->to == Role::Leader) {
        m_claimants[event.node] = m_reigns.size();
        m_reigns.push_back({role->term, event.node, event.t, std::nullopt, event.n});
        Election& election = m_elections[role->term];
        if (!std::exchange(election.hasLeader, true) && election.candidates > 0)
            took = event.t - election.begun;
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
