// SPDX-License-Identifier: MIT
#include "ui/charts/chartpoints.h"

#include <algorithm>
#include <cmath>
#include <ranges>

namespace ui::charts {

using raft::Duration;
using raft::Time;

namespace {

constexpr Duration shortestColumn{100'000}; // shorter than a few heartbeats, rates are nothing but noise
constexpr int columns = 150;

std::size_t firstAfter(const std::vector<Sample>& samples, Time time)
{
    const auto at = std::upper_bound(samples.begin(), samples.end(), time, [](Time t, const Sample& s) { return t < s.at; });
    return static_cast<std::size_t>(at - samples.begin());
}

// How many buckets one column of the chart sums up: a power of two, so that columns stay where they are.
std::size_t bucketsPerColumn(const Counts& counts, const Window& window)
{
    const Duration wanted = std::max(shortestColumn, (window.to - window.from) / columns);
    std::size_t buckets = 1;
    while (counts.width() * static_cast<std::int64_t>(buckets) < wanted)
        buckets *= 2;
    return buckets;
}

Rates columnRates(const Counts& counts, std::size_t first, std::size_t buckets)
{
    Rates rates{};
    for (std::size_t i = first; i < std::min(first + buckets, counts.buckets().size()); ++i) {
        for (std::size_t kind = 0; kind < Counts::kinds; ++kind)
            rates[kind] += static_cast<double>(counts.buckets()[i][kind]);
    }
    const double width = seconds(counts.width()) * static_cast<double>(buckets);
    for (double& rate : rates)
        rate /= width;
    return rates;
}

} // namespace

double seconds(Time time)
{
    return static_cast<double>(time.count()) / 1e6;
}

double niceStep(double atLeast)
{
    if (atLeast <= 0)
        return 1;
    const double power = std::pow(10, std::floor(std::log10(atLeast)));
    for (const double times : {1.0, 2.0, 5.0}) {
        if (power * times >= atLeast * (1 - 1e-9))
            return power * times;
    }
    return power * 10;
}

Window wholeWindow(Time edge)
{
    const double end = std::max(1.0, seconds(edge));
    const double step = niceStep(end / 5) / 2;
    return {Time{}, Time(static_cast<std::int64_t>(std::ceil(end / step) * step * 1e6))};
}

int decimalsOf(double step)
{
    return std::clamp(static_cast<int>(std::ceil(-std::log10(step) - 1e-9)), 0, 6);
}

Scale scaleFor(double highest, bool wholeNumbers, int ticks)
{
    if (highest <= 0)
        highest = 1; // there is nothing yet
    double step = niceStep(std::max(highest, 1e-3) / ticks);
    if (wholeNumbers)
        step = std::max(1.0, step);
    const double half = step / 2;
    return {std::max(step, half * std::ceil(highest * 1.08 / half)), step};
}

QList<QPointF> staircase(const Track& track, const Window& window, Time until, std::size_t most)
{
    QList<QPointF> points;
    const std::vector<Sample>& samples = track.samples();
    const Time end = std::min(window.to, until);
    if (samples.empty() || samples.front().at > end)
        return points;
    std::size_t at = firstAfter(samples, window.from);
    const std::size_t last = firstAfter(samples, end);
    double value = 0;
    if (at > 0) {
        value = samples[at - 1].value;
        points.append({window.fromSeconds(), value});
    }
    const std::size_t stride = std::max<std::size_t>(1, (last - at + most - 1) / most);
    for (; at < last; at += stride) {
        const Sample& sample = samples[std::min(at + stride - 1, last - 1)];
        const double x = seconds(sample.at);
        if (!points.isEmpty())
            points.append({x, value});
        value = sample.value;
        points.append({x, value});
    }
    points.append({seconds(end), value});
    return points;
}

Extremes extremesOf(const std::vector<const Track*>& tracks, const Window& window, Time until, std::size_t most)
{
    const Time end = std::max(window.from, std::min(window.to, until));
    std::vector<Time> times{window.from};
    for (const Track* track : tracks) {
        const std::vector<Sample>& samples = track->samples();
        for (std::size_t at = firstAfter(samples, window.from), last = firstAfter(samples, end); at < last && times.size() <= most; ++at)
            times.push_back(samples[at].at);
    }
    if (times.size() > most) {
        times.resize(most);
        for (std::size_t i = 0; i < most; ++i)
            times[i] = window.from + (end - window.from) * static_cast<std::int64_t>(i) / static_cast<std::int64_t>(most - 1);
    }
    std::ranges::sort(times);
    Extremes extremes;
    std::vector<double> values;
    for (const Time time : times) {
        values.clear();
        for (const Track* track : tracks) {
            if (const auto value = track->valueAt(time))
                values.push_back(*value);
        }
        if (values.empty())
            continue;
        const auto [lowest, highest] = std::ranges::minmax(values);
        if (extremes.highest.valueAt(time) != highest)
            extremes.highest.add(time, highest);
        if (extremes.lowest.valueAt(time) != lowest)
            extremes.lowest.add(time, lowest);
    }
    return extremes;
}

QList<QPointF> dots(const Track& track, const Window& window, std::size_t most)
{
    QList<QPointF> points;
    const std::vector<Sample>& samples = track.samples();
    const std::size_t first = static_cast<std::size_t>(
        std::lower_bound(samples.begin(), samples.end(), window.from, [](const Sample& s, Time t) { return s.at < t; }) - samples.begin());
    const std::size_t last = firstAfter(samples, window.to);
    if (first >= last)
        return points;
    const std::size_t stride = std::max<std::size_t>(1, (last - first + most - 1) / most);
    for (std::size_t i = first; i < last; i += stride)
        points.append({seconds(samples[i].at), samples[i].value});
    return points;
}

Layers layersOf(const Counts& counts, const Window& window, Time until, double unit, bool inSteps)
{
    Layers layers;
    const std::size_t buckets = bucketsPerColumn(counts, window);
    layers.column = counts.width() * static_cast<std::int64_t>(buckets);
    const auto first = static_cast<std::size_t>(std::max<std::int64_t>(0, window.from / layers.column));
    for (std::size_t column = first;; ++column) {
        const Time from = layers.column * static_cast<std::int64_t>(column);
        const Time to = from + layers.column;
        // A column that has just begun says too little; but the first one is better than nothing.
        if (from >= std::min(until, window.to) || (to > until && column > first))
            break;
        const Rates rates = columnRates(counts, column * buckets, buckets);
        const double x = std::clamp(seconds(from + layers.column / 2), window.fromSeconds(), window.toSeconds());
        double sum = 0;
        for (std::size_t kind = 0; kind < Counts::kinds; ++kind) {
            sum += rates[kind] / unit;
            if (inSteps) // A slope would show commits where there were none.
                layers.upper[kind].append({{seconds(std::max(from, window.from)), sum}, {seconds(std::min({to, until, window.to})), sum}});
            else
                layers.upper[kind].append({x, sum});
        }
        layers.highest = std::max(layers.highest, sum);
    }
    return layers;
}

Rates ratesAt(const Counts& counts, const Window& window, Time time)
{
    const std::size_t buckets = bucketsPerColumn(counts, window);
    const Duration column = counts.width() * static_cast<std::int64_t>(buckets);
    return columnRates(counts, static_cast<std::size_t>(std::max<std::int64_t>(0, time / column)) * buckets, buckets);
}

std::vector<LeaderSpan> servingLeaders(const raft::index::Timeline& timeline)
{
    const std::vector<LeaderSpan>& able = timeline.servers();
    auto changes = able | std::views::transform(&LeaderSpan::from) | std::ranges::to<std::vector>();
    for (const raft::index::Outage& outage : timeline.outages())
        changes.insert(changes.end(), {outage.from, outage.until.value_or(outage.from)});
    std::ranges::sort(changes);
    std::vector<LeaderSpan> spans;
    for (const Time at : changes) {
        const LeaderSpan& then = *std::prev(std::ranges::upper_bound(able, at, {}, &LeaderSpan::from));
        raft::index::extend(spans, outageAt(timeline.outages(), at) != nullptr ? LeaderSpan{at} : LeaderSpan{at, then.leader, then.term});
    }
    return spans;
}

std::vector<QList<QPointF>> ribbons(const std::vector<LeaderSpan>& reigns, const Window& window, Time until, int colors)
{
    std::vector<QList<QPointF>> all(static_cast<std::size_t>(colors));
    const Time end = std::min(window.to, until);
    for (std::size_t i = 0; i < reigns.size(); ++i) {
        const Time from = std::max(window.from, reigns[i].from);
        const Time to = i + 1 < reigns.size() ? std::min(end, reigns[i + 1].from) : end;
        if (!reigns[i].leader || to <= from)
            continue;
        QList<QPointF>& ribbon = all[static_cast<std::size_t>((reigns[i].term.value() + static_cast<std::uint64_t>(colors) - 1) % static_cast<std::uint64_t>(colors))];
        if (!ribbon.isEmpty() && seconds(from) - ribbon.last().x() < (window.toSeconds() - window.fromSeconds()) / 2'000)
            ribbon.last().rx() = ribbon[ribbon.size() - 2].rx() = seconds(to); // the gap is too narrow to see
        else
            ribbon.append({{seconds(from), 0}, {seconds(from), 1}, {seconds(to), 1}, {seconds(to), 0}});
    }
    return all;
}

QList<QPointF> outageCurve(const std::vector<LeaderSpan>& reigns, const Window& window, Time until)
{
    QList<QPointF> points;
    const Time end = std::min(window.to, until);
    const double nearest = (window.toSeconds() - window.fromSeconds()) / 600; // closer together, nobody sees them
    Duration sum{};
    for (std::size_t i = 0; i < reigns.size() && reigns[i].from < end; ++i) {
        const Time from = reigns[i].from;
        const Time to = i + 1 < reigns.size() ? std::min(end, reigns[i + 1].from) : end;
        const Duration length = reigns[i].leader ? Duration{} : to - from;
        if (to > window.from) {
            const Time begin = std::max(window.from, from);
            const bool isFar = points.isEmpty() || seconds(begin) - points.last().x() >= nearest;
            if (isFar)
                points.append({seconds(begin), seconds(reigns[i].leader ? sum : sum + (begin - from))});
        }
        sum += length;
    }
    if (!points.isEmpty())
        points.append({seconds(end), seconds(sum)});
    return points;
}

std::vector<double> distribution(const Durations& histogram, double top)
{
    constexpr std::size_t steps = 24;
    const Duration width(static_cast<std::int64_t>(top * 1e3 / steps));
    const std::vector<std::uint64_t> counts = histogram.spread(width, steps);
    const std::uint64_t most = *std::max_element(counts.begin(), counts.end());
    std::vector<double> shares;
    for (const std::uint64_t count : counts) {
        if (most > 0)
            shares.push_back(static_cast<double>(count) / static_cast<double>(most));
    }
    return shares;
}

} // namespace ui::charts
