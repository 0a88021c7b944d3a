// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/commands/command.h"
#include "raftcore/trace/event.h"

#include <algorithm>

namespace raft::cluster {

// Decides which event ends a step. It must also see the events between steps, to know which terms and commits are new.
class StepGoal {
public:
    void noteTerm(Term term) { m_highestTerm = std::max(m_highestTerm, term); }

    bool isReachedBy(const trace::Event& event, command::Step::Until until)
    {
        using Until = command::Step::Until;
        if (const auto* term = std::get_if<TermChanged>(&event.body)) {
            const bool isNew = term->to > m_highestTerm; // The other nodes only follow the one that began it.
            noteTerm(term->to);
            return until == Until::Term && isNew;
        }
        if (const auto* commit = std::get_if<CommitAdvanced>(&event.body)) {
            const bool isNew = commit->to > m_highestCommit;
            m_highestCommit = std::max(m_highestCommit, commit->to);
            // The leader's commit counts. Another program gives no reasons, so its first node to commit counts.
            return until == Until::Commit
                && (std::holds_alternative<why::QuorumReached>(commit->why)
                    || (std::holds_alternative<why::Unknown>(commit->why) && isNew));
        }
        if (const auto* role = std::get_if<RoleChanged>(&event.body))
            return (until == Until::Election && role->to == Role::Candidate)
                || (until == Until::Leader && role->to == Role::Leader);
        return (until == Until::Delivery && std::holds_alternative<trace::PacketDelivered>(event.body))
            || (until == Until::Violation && std::holds_alternative<trace::Violated>(event.body));
    }

private:
    Term m_highestTerm;
    Index m_highestCommit;
};

} // namespace raft::cluster
