// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/answer.h"
#include "raftcore/trace/history.h"

namespace ui::why {

// The moment at which an experiment differs most plainly from the real run, and one sentence about it.
struct Contrast {
    raft::Time at{};
    Text sentence; // The real run is on the left.
};

// Compares the two from the fork up to `until`. Any thread.
Contrast contrastOf(const Experiment& experiment, raft::trace::History& real, raft::trace::History& changed,
                    raft::Time until);

} // namespace ui::why
