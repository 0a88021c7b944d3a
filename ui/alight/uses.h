// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"
#include "ui/alight/page.h"

namespace ui::alight {

// How a line stands at an instant.
struct Standing {
    std::uint64_t count = 0;         // of uses so far
    std::uint64_t last = 0;          // the event of the last one; 0 = none
    std::vector<raft::NodeId> nodes; // who acted lately; or, when nobody did, last; sorted
    raft::Term term;                 // of whoever acted last, right after it
    friend bool operator==(const Standing&, const Standing&) = default;
};

raft::index::EventSet usesOf(const raft::index::RunIndex& run, Line line);
// Of the events 1 … n; those from event `since` on are what happened lately.
Standing standingOf(const raft::index::RunIndex& run, Line line, std::uint64_t n, std::uint64_t since);

} // namespace ui::alight
