// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"
#include "raftcore/analysis/why/prospects.h"

namespace ui::why {

class Draft;

// What becomes of the entries at one moment of a run. The evidence must outlive it.
class RunFates {
public:
    explicit RunFates(const Evidence& evidence);

    raft::position::Fate fateOf(const raft::trace::NodeState& node,
                                raft::Index index); // of an entry in its log
    void answer(Draft& draft, const raft::trace::NodeState& node, raft::Index index);

private:
    [[nodiscard]] bool isCommitted(const raft::trace::NodeState& node, raft::Index index);
    [[nodiscard]] raft::position::Fate fateBesideBase(const raft::trace::NodeState& node,
                                                      raft::Index index) const;
    void tellFuture(Draft& draft, const raft::position::Future& future, const EntryRef& ref,
                    bool keeps) const;

    const Evidence& m_evidence;
    Text m_unjudged;             // why uncommitted entries are not judged; empty if they are
    bool m_trustsCommits = true; // Otherwise, committed entries are not judged either.
    std::optional<RunProspects> m_run;
    std::optional<raft::position::Fates> m_fates;
    std::map<raft::NodeId, raft::Index> m_committed;
};

// One line for an answer about an uncommitted entry, unless its fate is undecided.
void tellFateBriefly(Draft& draft, const raft::trace::NodeState& node, raft::Index index);

} // namespace ui::why
