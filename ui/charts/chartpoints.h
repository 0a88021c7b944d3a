// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"

#include <QList>
#include <QPointF>

#include <array>

namespace ui::charts {

using raft::index::Counts;
using raft::index::Durations;
using raft::index::Fate;
using raft::index::fateCount;
using raft::index::LeaderSpan;
using raft::index::NodeTracks;
using raft::index::Sample;
using raft::index::Samples;
using raft::index::Timings;
using raft::index::Track;
using raft::index::Traffic;
using raft::index::trafficCount;

// The points that the charts draw, as plain data. x is cluster time in seconds.

struct Window { // the instants at the left and the right edge
    raft::Time from{};
    raft::Time to{};
    double fromSeconds() const { return static_cast<double>(from.count()) / 1e6; }
    double toSeconds() const { return static_cast<double>(to.count()) / 1e6; }
    friend bool operator==(const Window&, const Window&) = default;
};

double seconds(raft::Time time);
// 1, 2 or 5 times a power of ten, not below `atLeast`.
double niceStep(double atLeast);
// From 0 to the edge, and on to the next tick, so that the axis rests for a while.
Window wholeWindow(raft::Time edge);
// The upper end of an axis for values up to `highest`: about so many ticks, and air above.
struct Scale {
    double top = 1;
    double step = 1;
    friend bool operator==(const Scale&, const Scale&) = default;
};
Scale scaleFor(double highest, bool wholeNumbers, int ticks = 4);
int decimalsOf(double step); // that tell the labels of such steps apart

// A staircase: a value holds until the next one; up to `until`. At most `most` steps are drawn.
QList<QPointF> staircase(const Track& track, const Window& window, raft::Time until, std::size_t most = 400);
// The highest and the lowest of several tracks within the window. If they change more than `most` times there, they are
// compared at so many even steps.
struct Extremes {
    Track highest, lowest;
};
Extremes extremesOf(const std::vector<const Track*>& tracks, const Window& window, raft::Time until, std::size_t most = 400);
QList<QPointF> dots(const Track& track, const Window& window, std::size_t most = Track::most);

// For each kind of what is counted the upper edge of its layer, so many a second; each stands on the one before it.
using Rates = std::array<double, Counts::kinds>;
struct Layers {
    std::array<QList<QPointF>, Counts::kinds> upper;
    double highest = 0;
    raft::Duration column{}; // the time that each point sums up
};
Layers layersOf(const Counts& counts, const Window& window, raft::Time until, double unit = 1, bool inSteps = false); // in units of so many
// How many a second around an instant.
Rates ratesAt(const Counts& counts, const Window& window, raft::Time time);

// The leaders that could commit, interrupted by the outages.
std::vector<LeaderSpan> servingLeaders(const raft::index::Timeline& timeline);
// For each colour of the cycle of terms the ribbon of the leaders of such terms, between 0 and 1.
std::vector<QList<QPointF>> ribbons(const std::vector<LeaderSpan>& reigns, const Window& window, raft::Time until, int colors);
// The time without a leader that could commit, summed up: it rises while nobody can. In seconds; `before`: what had been
// summed up before the first reign.
QList<QPointF> outageCurve(const std::vector<LeaderSpan>& reigns, const Window& window, raft::Time until);
// How often which durations came, in steps of an axis of milliseconds that ends at `top`: shares of the most frequent one.
std::vector<double> distribution(const Durations& histogram, double top);

} // namespace ui::charts
