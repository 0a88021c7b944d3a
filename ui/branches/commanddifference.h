// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/trace/store.h"

#include <QString>

namespace ui::branches {

// An instant at which the same command, such as "kill the leader", hit different nodes or acted on one side only.
struct CommandDifference {
    raft::Time at{};
    QString words;
    friend bool operator==(const CommandDifference&, const CommandDifference&) = default;
};

struct IndexedRun {
    const raft::trace::TraceStore& trace;
    const raft::index::RunIndex& index;
};

// Of the first 2,000 commands and faults of each side up to `until`.
std::vector<CommandDifference> differingCommands(const IndexedRun& left, const IndexedRun& right,
                                                 raft::Time until);

} // namespace ui::branches
