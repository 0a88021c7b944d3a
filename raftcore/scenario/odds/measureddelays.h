// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/timeline.h"
#include "raftcore/trace/store.h"

namespace raft::odds {

// In a live cluster, sockets and real disks add to the delays that the user has set. These are the means.
struct MeasuredDelays {
    Duration extraPerPacket{};
    Duration write{};
};

// Measures the packets and writes shortly before event `last`.
MeasuredDelays measureDelays(const trace::TraceStore& run, const index::Timeline& timeline,
                             std::uint64_t last);

} // namespace raft::odds
