// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/trace/store.h"

// How a lesson plays from one caption to the next. A steady speed would not do: the run may wait for seconds, and then
// take ten steps in one instant. So the way is paced by the steps that change something.
namespace ui {

// What the playhead shows: the state after an event, at that event's time or later.
struct RunPoint {
    std::uint64_t event = 0;
    raft::Time time{};
    friend bool operator==(const RunPoint&, const RunPoint&) = default;
};

// The playhead moves evenly to a point, and rests there. The durations are the viewer's time.
struct WayLeg {
    RunPoint to;
    std::chrono::milliseconds travel{}, rest{};
    bool isTold = false; // The rest is long enough to read the sentence of the step that ends here.
};

// The first steps are shown one by one, and the rest share a few seconds. With `tellsSteps`, the decisions that
// lead to `to` are told. The last leg ends at `to`, which the index must cover.
std::vector<WayLeg> wayBetween(RunPoint from, RunPoint to, const raft::trace::TraceStore& store,
                               const raft::index::RunIndex& run, bool tellsSteps);

} // namespace ui
