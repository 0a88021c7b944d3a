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
};

} // namespace raft::check
