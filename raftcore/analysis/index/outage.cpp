// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/outage.h"

#include <algorithm>

namespace raft::index {

namespace {

Duration timeWithin(const Outage& outage, Time from, Time to)
{
    return std::max(Duration(), std::min(outage.until.value_or(to), to) - std::max(outage.from, from));
}

} // namespace

Duration Outage::length(Time now) const
{
    return timeWithin(*this, from, now);
}

const Outage* outageAt(const Outages& outages, Time time)
{
    const auto found = std::partition_point(outages.begin(), outages.end(), [time](const Outage& each) {
        return each.until && *each.until <= time;
    });
    return found != outages.end() && found->from <= time ? &*found : nullptr;
}

const Outage* longestOutage(const Outages& outages, Time from, Time to)
{
    const auto within = [&](const Outage& each) { return timeWithin(each, from, to); };
    const auto found = std::ranges::max_element(outages, {}, within);
    return found != outages.end() && within(*found) > Duration() ? &*found : nullptr;
}

Duration timeInOutages(const Outages& outages, Time from, Time to)
{
    Duration total{};
    for (const Outage& each : outages)
        total += timeWithin(each, from, to);
    return total;
}

} // namespace raft::index
