// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/leadership.h"

#include <algorithm>
#include <map>
#include <set>

namespace raft::scenario {

// How elections went in a run so far, which no single state of the cluster tells. What was seen once stays true.
class ElectionRecord {
public:
    // The most terms in a row in which several stood, and nobody won.
    std::uint64_t splitVotes() const { return m_mostInARow; }
    // The terms in which so many votes went to different candidates that none of them could win any more.
    std::uint64_t tiedTerms() const { return m_tied.size(); }
    // The longest time in which nobody led, up to the last event.
    Duration leaderless() const { return m_longest; }

    void observe(const trace::Event& event) // each one, in order
    {
        if (const index::LeaderSpans& claims = m_leadership.claims(); claims.empty() || !claims.back().leader)
            m_longest = std::max(m_longest, event.t - (claims.size() > 1 ? std::max(m_since, claims.back().from) : m_since));
        countVote(event);
        const auto& elections = m_leadership.elections();
        const auto* role = std::get_if<RoleChanged>(&event.body);
        if (role && role->to == Role::Leader) {
            m_inARow = 0;
        } else if (const auto term = m_leadership.candidacyIn(event); term && !elections.empty() && *term > elections.rbegin()->first) {
            m_inARow = elections.rbegin()->second.isSplit() ? m_inARow + 1 : 0;
            m_mostInARow = std::max(m_mostInARow, m_inARow);
        }
        m_leadership.observe(event);
    }
    void restart(Time now) // counts only what happens from now on
    {
        m_since = now;
        m_longest = {};
        m_inARow = m_mostInARow = 0;
        m_tied.clear();
    }

private:
    // A node that has not voted counts as a possible vote, even if it is down or has moved on to a later term.
    void countVote(const trace::Event& event)
    {
        if (std::holds_alternative<trace::Started>(event.body))
            m_nodes.insert(event.node);
        const auto* vote = std::get_if<VoteDecided>(&event.body);
        if (vote == nullptr || !vote->granted || vote->pre)
            return;
        auto& votes = m_votes[vote->term];
        votes[event.node] = vote->candidate;
        const auto canWin = [&](const auto& each) {
            const auto others = std::ranges::count_if(votes, [&](const auto& other) { return other.second != each.second; });
            return 2 * others < std::ssize(m_nodes);
        };
        if (std::ranges::none_of(votes, canWin))
            m_tied.insert(vote->term);
    }

    std::set<NodeId> m_nodes;
    std::map<Term, std::map<NodeId, NodeId>> m_votes;
    std::set<Term> m_tied;
    index::Leadership m_leadership;
    Time m_since{};
    Duration m_longest{};
    std::uint64_t m_inARow = 0, m_mostInARow = 0;
};

} // namespace raft::scenario
