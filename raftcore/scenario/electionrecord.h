// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/index/leadership.h"

#include <algorithm>

namespace raft::scenario {

// How elections went in a run so far, which no single state of the cluster tells. What was seen once stays true.
class ElectionRecord {
public:
    // The most terms in a row in which several stood, and nobody won.
    std::uint64_t splitVotes() const { return m_mostInARow; }
    // The longest time in which nobody led, up to the last event.
    Duration leaderless() const { return m_longest; }

    void observe(const trace::Event& event) // each one, in order
    {
        if (const index::LeaderSpans& claims = m_leadership.claims(); claims.empty() || !claims.back().leader)
            m_longest = std::max(m_longest, event.t - (claims.size() > 1 ? std::max(m_since, claims.back().from) : m_since));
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
    }

private:
    index::Leadership m_leadership;
    Time m_since{};
    Duration m_longest{};
    std::uint64_t m_inARow = 0, m_mostInARow = 0;
};

} // namespace raft::scenario
