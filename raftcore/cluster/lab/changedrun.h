// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/lab/lab.h"
#include "raftcore/cluster/lab/runchange.h"

namespace raft::cluster {

struct ChangedRunOptions {
    Time until{};
    std::vector<std::unique_ptr<EventObserver>> observers{};
    std::function<bool(double)> progress{};  // gets 0 to 1, and returns false to cancel
    std::function<void(const Lab&)> watch{}; // called after every step from the fork on
};

// Rebuilds a run up to the fork, and then gives its commands again at their times. Without a change, a Lab's run
// comes out exactly as it was recorded. Null means cancelled. Any thread.
Result<std::unique_ptr<Lab>> runChanged(const trace::TraceStore& run, const RunChange& change,
                                        ChangedRunOptions options);

} // namespace raft::cluster
