// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/timeline.h"

namespace raft::index {

// What the clients saw during a period, and just before it.
struct PeriodCost {
    Time from{}, to{};
    // Only requests that were sent within the period count, because an effect does not precede its cause.
    std::uint64_t accepted = 0; // writes
    std::uint64_t failed = 0;   // requests that were rejected, or whose outcome is unknown
    // The median time that an accepted write took. Writes that met an outage are left out.
    std::optional<Duration> before{}, during{};

    [[nodiscard]] bool isSlower() const;
};

PeriodCost costOf(const Timeline& timeline, Time from, Time to, Time now); // Replies count up to `now`.
// The period is that of the fault, as far as it has passed by `now`. Other faults may have acted in it too.
PeriodCost costOf(const Timeline& timeline, const FaultSpan& fault, Time now);

} // namespace raft::index
