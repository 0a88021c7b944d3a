// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/check/reporter.h"

#include <map>
#include <set>

namespace raft::check {

// Judges what the nodes of a lab send on applyCh. It uses their own indexes, which may differ from their logs'.
class ApplyCheck {
public:
    void observe(const trace::Event& event, std::vector<Breach>& found);
    // A message of another type than the course's may be no command at all, so only the lab's tester can judge it.
    bool canJudge() const { return !m_hasOtherType; }

private:
    struct Applied {
        NodeId node;
        std::string command;
        std::uint64_t event = 0;
    };
    struct Life {
        Index last;
        std::uint64_t event = 0;   // that applied `last`; 0 = none yet
        std::set<Index> snapshots; // the service may have refused any of them
    };

    std::map<Index, Applied> m_first;
    std::map<NodeId, Life> m_lives;
    bool m_hasOtherType = false;
};

} // namespace raft::check
