// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/clusterstate.h"

namespace ui::why {

// What a fault has cost, once that can be told: an outage that has ended, or a fault that has brought none.
struct Aftermath {
    raft::Time at{};                               // from when on it is known
    const raft::index::Outage* outage = nullptr;   // Exactly one of these two is set.
    const raft::index::FaultSpan* fault = nullptr; // They point into the index.
};

// A follower times out within one election timeout, and CheckQuorum deposes a leader within two.
inline constexpr int timeoutsUntilVerdict = 2;

// The latest one by `now`. There is none while an outage lasts, or while a newer fault awaits its verdict.
std::optional<Aftermath> aftermathAt(const raft::index::RunIndex& run, const raft::trace::ClusterState& state,
                                     raft::Time now);

struct AftermathWords {
    Text sentence, details;
};
AftermathWords aftermathWords(const Aftermath& aftermath, const raft::index::RunIndex& run,
                              const raft::trace::ClusterState& state, raft::Time now);

} // namespace ui::why
