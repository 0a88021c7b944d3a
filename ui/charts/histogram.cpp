// SPDX-License-Identifier: MIT
#include "ui/charts/histogram.h"

#include "ui/charts/chartpoints.h"

#include <algorithm>
#include <cmath>

namespace ui::charts {

using raft::Duration;

std::int64_t roundStep(std::int64_t atLeast)
{
    return std::llround(niceStep(std::max(1.0, static_cast<double>(atLeast))));
}

Histogram histogramOf(const std::vector<Histogram::Run>& runs, std::optional<Duration> own)
{
    constexpr int maxRanges = 45; // Each stays wide enough to be clicked.
    constexpr int rangesPerTick = 5;
    constexpr Duration narrowest = std::chrono::milliseconds(1);
    Duration shortest = own.value_or(Duration::max());
    Duration longest = own.value_or(Duration());
    for (const Histogram::Run& run : runs) {
        if (const Duration length = run.length.value_or(Duration()); length > Duration()) {
            shortest = std::min(shortest, length);
            longest = std::max(longest, length);
        }
    }
    Histogram made{.runs = runs.size(), .own = own};
    if (shortest <= longest) {
        made.width = std::max(narrowest, Duration(roundStep((longest - shortest).count() / maxRanges)));
        made.tick = rangesPerTick * made.width;
        made.from = shortest / made.tick * made.tick;
        made.ranges = ((longest - made.from) / made.tick + 1) * rangesPerTick;
    }
    for (std::size_t i = 0; i < runs.size(); ++i) {
        using Kind = Histogram::Bar::Kind;
        Histogram::Bar bar{Kind::Unfinished};
        if (const std::optional<Duration> length = runs[i].length)
            bar = *length == Duration() ? Histogram::Bar{Kind::NoOutage}
                                        : Histogram::Bar{Kind::Range, (*length - made.from) / made.width};
        if (made.bars.empty() || made.bars.back().kind != bar.kind || made.bars.back().slot != bar.slot)
            made.bars.push_back(bar);
        Histogram::Bar& last = made.bars.back();
        for (Histogram::Part* part :
             {&last.all, &last.byTerms.at(std::min(runs[i].terms, Histogram::maxTerms))})
            *part = {part->count + 1, i};
    }
    return made;
}

} // namespace ui::charts
