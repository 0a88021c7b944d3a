// SPDX-License-Identifier: MIT
#include "raftcore/analysis/sequence/spacing.h"

#include "raftcore/analysis/sequence/words.h"

#include <algorithm>
#include <cmath>

namespace ui::sequence {

namespace {

constexpr double margin = 0.7;      // around the sheet
constexpr double largestPitch = 9;  // Beyond it, arrows are too steep to follow.
constexpr double shortestRun = 1.3; // of an arrow along the lanes, so that it slants
constexpr double runPerLane = 0.25; // more for each lane that it passes
constexpr double nudge = 0.4;       // by which a beat moves on while its words have no room
constexpr double shortOfLane =
    0.42; // of the pitch: how far from its receiver an arrow ends that does not arrive
constexpr double symbolPadding = 0.6;

Box boxOf(const Words& words, Point center)
{
    return Box::around(center, words.width + 2 * labelMargin, lineHeight);
}

Point pointAt(const PlacedArrow& arrow, double y)
{
    const double height = arrow.tip.y - arrow.tail.y;
    return {arrow.tail.x + (arrow.tip.x - arrow.tail.x) * (height == 0 ? 0.5 : (y - arrow.tail.y) / height),
            y};
}

// The places on an arrow that lie between the lanes, beginning at its tail and in the middle of each gap.
std::vector<Point> placesOn(const PlacedArrow& arrow, const Grid& grid)
{
    const double direction = arrow.tip.y < arrow.tail.y ? -1 : 1;
    const double free = (grid.pitch - Grid::smallestPitch) / 2;
    const double tailLane = std::round((arrow.tail.y - grid.top) / grid.pitch);
    const auto gaps = static_cast<int>(std::ceil(std::abs(arrow.tip.y - arrow.tail.y) / grid.pitch));
    std::vector<Point> places;
    for (int gap = 0; gap < gaps; ++gap) {
        const double middle = grid.top + grid.pitch * (tailLane + direction * (gap + 0.5));
        for (const double share : {0.0, -0.45, 0.45, -0.9, 0.9}) {
            const double y = middle + direction * share * free;
            if ((share == 0 || free > lineHeight / 4) && (arrow.tip.y - y) * direction >= 0)
                places.push_back(pointAt(arrow, y));
        }
    }
    if (places.empty())
        places.push_back({(arrow.tail.x + arrow.tip.x) / 2, arrow.tip.y});
    return places;
}

// The places for a note's words, above and below the middle of its symbol.
std::vector<Point> placesAround(Point symbol, const Words& words)
{
    const double aside = std::max(0.0, words.width / 2 - symbolHeight / 2);
    std::vector<Point> places;
    for (const double side : {-1.0, 1.0}) {
        for (const double shift : {0.0, aside, -aside})
            places.push_back({symbol.x + shift, symbol.y + side * (symbolHeight + lineHeight) / 2});
    }
    return places;
}

// The cross of a lost arrow, or the dot of one that has not ended.
std::optional<Box> markOf(const PlacedArrow& placed, const Arrow& arrow)
{
    const double size = placed.hasTip ? crossSize : dotSize;
    return placed.hasTip && !arrow.isLost() ? std::nullopt
                                            : std::optional(Box::around(placed.tip, size, size));
}

double middleOf(const PlacedBeat& note)
{
    return note.x + std::max(note.width, symbolHeight) / 2;
}

class Spacer {
public:
    Spacer(const Plot& plot, const Grid& grid, double slack)
        : m_plot(plot)
        , m_grid(grid)
        , m_slack(slack)
        , m_x(grid.start)
        , m_leftmost(grid.left)
        , m_laneFree(grid.lanes, grid.start)
        , m_tails(plot.arrows.size())
        , m_isNamed(plot.arrows.size())
    { }

    Spacing place(std::size_t first, std::size_t end)
    {
        m_spacing.right = m_x;
        for (std::size_t i = first; i < end && m_spacing.right <= m_grid.right; ++i) {
            const Beat& beat = m_plot.beats[i];
            if (i > first && (beat.step != m_plot.beats[i - 1].step || beat.lane != m_plot.beats[i - 1].lane))
                m_x += stepGap * m_slack;
            m_spacing.beats.push_back(
                std::visit([&](const auto& what) { return add(what, beat); }, beat.what));
            reach(m_x);
        }
        for (std::size_t i = 0; i < m_tails.size() && m_spacing.right <= m_grid.right; ++i) {
            if (m_tails[i])
                addArrow(i, nullptr);
        }
        return std::move(m_spacing);
    }

private:
    void reach(double x) { m_spacing.right = std::max(m_spacing.right, x); }

    [[nodiscard]] bool isFree(const Box& box) const
    {
        return box.left >= m_leftmost
            && std::none_of(m_taken.rbegin(), m_taken.rend(),
                            [&box](const Box& each) { return each.overlaps(box); });
    }

    void take(const Box& box)
    {
        m_taken.push_back(box);
        reach(box.right);
    }

    // Takes the first of the places that is free.
    std::optional<Label> tryWords(const Words& words, const std::vector<Point>& places)
    {
        const auto free =
            std::ranges::find_if(places, [&](Point each) { return isFree(boxOf(words, each)); });
        if (free == places.end())
            return std::nullopt;
        take(boxOf(words, *free));
        return Label{&words, m_taken.back()};
    }

    PlacedBeat add(const Departure& departure, const Beat& beat)
    {
        m_x = std::max(m_x, m_laneFree[beat.lane]);
        m_tails[departure.arrow] = m_x;
        return {m_x};
    }

    PlacedBeat add(const Arrival& arrival, const Beat& beat)
    {
        addArrow(arrival.arrow, &beat);
        return {m_x};
    }

    PlacedBeat add(const Note& note, const Beat& beat)
    {
        PlacedBeat placed{.width = widthOfSymbol(note)};
        for (placed.x = std::max(m_x, m_laneFree[beat.lane]); !note.above.isEmpty(); placed.x += nudge) {
            placed.label =
                tryWords(note.above, placesAround({middleOf(placed), m_grid.yOf(beat.lane)}, note.above));
            if (placed.label)
                break;
        }
        m_x = placed.x;
        m_laneFree[beat.lane] = m_x + placed.width + (placed.width > 0 ? 0.1 : 0);
        reach(m_x + placed.width);
        return placed;
    }

    PlacedBeat add(const Incident& incident, const Beat& /*beat*/)
    {
        for (;; m_x += nudge) {
            const Point first{m_x + incident.words.width / 2 + 2 * labelMargin, m_grid.incidentsY()};
            if (const auto label = tryWords(incident.words, {first, {first.x, first.y + lineHeight + 0.01}}))
                return {m_x, 0, label};
        }
    }

    PlacedBeat add(const Band& band, const Beat& /*beat*/)
    {
        // The words of an incident stand above the band.
        double left = std::max(m_x, std::ranges::max(m_laneFree));
        for (const Box& box : m_taken)
            left = std::max(left, box.center().y > m_grid.incidentsY() + labelMargin ? box.right : 0);
        const double width = std::ranges::max(band.lines, {}, &Words::width).width + symbolPadding;
        m_leftmost = m_x = left + labelMargin + width;
        return {left + labelMargin, width};
    }

    // Where an arrow ends across the lanes. One that a cut has stopped ends at the last cut on its way.
    [[nodiscard]] double tipOf(const Arrow& arrow, const Beat* end) const
    {
        const bool isDownward = arrow.to > arrow.from;
        const double direction = isDownward ? 1 : -1;
        if (end != nullptr && arrow.end == Arrow::End::Cut) {
            for (std::size_t lane = arrow.to; lane != arrow.from; isDownward ? --lane : ++lane) {
                if (end->cuts[isDownward ? lane : lane + 1])
                    return m_grid.yOf(lane) - direction * m_grid.pitch / 2;
            }
        }
        if (end != nullptr && arrow.end == Arrow::End::ReceiverDown)
            return m_grid.yOf(arrow.to);
        const double away = std::max(shortOfLane * m_grid.pitch, Grid::smallestPitch / 2);
        return m_grid.yOf(arrow.to) - direction * (end == nullptr || arrow.isLost() ? away : barHeight * 0.7);
    }

    // The words of an arrow stand on it, or else after its cross or dot. Those of a lost one prefer the cross.
    bool tryLabel(PlacedArrow& placed, const Words& words)
    {
        const Arrow& arrow = m_plot.arrows[placed.arrow];
        const std::optional<Box> mark = markOf(placed, arrow);
        if (mark && !isFree(*mark))
            return false;
        const bool endsBetweenLanes = mark && (!placed.hasTip || arrow.end != Arrow::End::ReceiverDown);
        std::vector<Point> places =
            endsBetweenLanes && placed.hasTip ? std::vector<Point>() : placesOn(placed, m_grid);
        if (endsBetweenLanes) {
            std::erase_if(places, [&](Point each) { return boxOf(words, each).overlaps(*mark); });
            places.push_back({mark->right + labelMargin + words.width / 2 + 0.01, placed.tip.y});
        }
        if (!words.isEmpty()) {
            placed.label = tryWords(words, places);
            if (!placed.label)
                return false;
        }
        if (mark)
            take(*mark);
        return true;
    }

    // `end` is null if the arrow does not end on this sheet.
    void addArrow(std::size_t position, const Beat* end)
    {
        const Arrow& arrow = m_plot.arrows[position];
        const std::optional<double> tail = std::exchange(m_tails[position], std::nullopt);
        const bool isNaming = (arrow.mayName || end == nullptr) && !m_isNamed[arrow.broadcast];
        const Words& words = isNaming ? arrow.name : arrow.remark;
        const double direction = arrow.to > arrow.from ? 1 : -1;
        const double passed = std::abs(m_grid.yOf(arrow.to) - m_grid.yOf(arrow.from)) / m_grid.pitch;
        const bool hasCross = end != nullptr && arrow.isLost();
        PlacedArrow placed{position,
                           {tail.value_or(m_grid.left), m_grid.yOf(arrow.from) + direction * barHeight * 0.7},
                           {0, tipOf(arrow, end)},
                           end != nullptr};
        const double run = (shortestRun + runPerLane * std::min(passed, 4.0)) * std::sqrt(m_slack);
        m_x = std::max(m_x, placed.tail.x + run);
        const bool reachesLane = end != nullptr && (!hasCross || arrow.end == Arrow::End::ReceiverDown);
        if (reachesLane)
            m_x = std::max(m_x, m_laneFree[arrow.to] + (hasCross ? crossSize / 2 : 0));
        placed.tip.x = m_x;
        while (!tryLabel(placed, words))
            placed.tip.x = m_x += nudge;
        if (reachesLane)
            m_laneFree[arrow.to] = m_x + (hasCross ? crossSize / 2 : 0.15);
        m_isNamed[arrow.broadcast] = m_isNamed[arrow.broadcast] || isNaming;
        m_spacing.arrows.push_back(placed);
        reach(m_x);
    }

    const Plot& m_plot;
    const Grid& m_grid;
    double m_slack;
    double m_x;        // of the last beat
    double m_leftmost; // for words: the lanes' names or the last band end here
    std::vector<double> m_laneFree;
    std::vector<std::optional<double>> m_tails; // of the arrows that have left and not ended
    std::vector<bool> m_isNamed;                // by broadcast
    std::vector<Box> m_taken;
    Spacing m_spacing;
};

} // namespace

double Grid::heightFor(std::size_t lanes)
{
    const Grid grid{.lanes = lanes};
    return grid.restY() - grid.incidentsY() + lineHeight + margin;
}

Grid gridOf(const View& view, const std::vector<Lane>& lanes, double em)
{
    Grid grid{.right = view.width / em - margin, .lanes = lanes.size()};
    for (const Lane& lane : lanes)
        grid.left = std::max(grid.left, 2 * margin + lane.name.width);
    grid.start = grid.left + widthOfSymbol(noteOnTerm(view, view.run.timeline().highestTerm())) + stepGap;
    const double spare = std::max(0.0, view.height / em - Grid::heightFor(lanes.size()));
    const auto gaps = static_cast<double>(lanes.size() - 1);
    grid.pitch = std::min(largestPitch, Grid::smallestPitch + spare / std::max(1.0, gaps));
    const double unused = spare - (grid.pitch - Grid::smallestPitch) * gaps;
    grid.top = (margin + lineHeight + unused) / 2 - grid.incidentsY();
    return grid;
}

double widthOfSymbol(const Note& note)
{
    switch (note.symbol) {
    case Symbol::None:
        return 0;
    case Symbol::Timeout:
    case Symbol::Dot:
        return 0.9;
    case Symbol::Crown:
    case Symbol::Crash:
        return symbolHeight;
    case Symbol::Term:
    case Symbol::Entry:
    case Symbol::Commit:
        break;
    }
    return note.inside.width + symbolPadding;
}

bool crosses(Point from, Point to, const Box& box)
{
    double enters = 0, leaves = 1;
    const auto clip = [&](double start, double length, double low, double high) {
        if (length == 0) {
            leaves = start < low || start > high ? -1 : leaves;
            return;
        }
        const auto [near, far] = std::minmax({(low - start) / length, (high - start) / length});
        enters = std::max(enters, near);
        leaves = std::min(leaves, far);
    };
    clip(from.x, to.x - from.x, box.left, box.right);
    clip(from.y, to.y - from.y, box.top, box.bottom);
    return enters <= leaves;
}

Spacing spaced(const Plot& plot, const Grid& grid, std::size_t first, std::size_t end, double slack)
{
    return Spacer(plot, grid, slack).place(first, end);
}

void untangle(const Plot& plot, const Grid& grid, Spacing& spacing)
{
    std::vector<Box> fixed;
    std::vector<const Box*> labels;
    for (std::size_t i = 0; i < spacing.beats.size(); ++i) {
        const PlacedBeat& beat = spacing.beats[i];
        if (plot.beats[i].as<Band>() != nullptr)
            fixed.push_back({beat.x, 0, beat.x + beat.width, grid.timesY()});
        else if (beat.label)
            labels.push_back(&beat.label->box);
    }
    for (const PlacedArrow& arrow : spacing.arrows) {
        if (const std::optional<Box> mark = markOf(arrow, plot.arrows[arrow.arrow]))
            fixed.push_back(*mark);
        if (arrow.label)
            labels.push_back(&arrow.label->box);
    }
    const auto isFree = [&](const Box& box, const Label& own) {
        return box.left >= grid.left && box.right <= grid.right
            && std::ranges::none_of(fixed, [&box](const Box& each) { return each.overlaps(box); })
            && std::ranges::none_of(labels,
                                    [&](const Box* each) { return each != &own.box && each->overlaps(box); });
    };
    // The arrows of a broadcast may run through its name. To hide the head of an arrow is worse than to cross it.
    const auto costOf = [&](const Box& box, std::optional<std::size_t> broadcast) {
        int cost = 0;
        for (const PlacedArrow& other : spacing.arrows) {
            cost += plot.arrows[other.arrow].broadcast != broadcast && crosses(other.tail, other.tip, box)
                ? 1
                : 0;
            cost += Box::around(other.tip, 1.2, 1.2).overlaps(box) ? 2 : 0;
        }
        return cost;
    };
    const auto move = [&](Label& label, const std::vector<Point>& places,
                          std::optional<std::size_t> broadcast) {
        int least = costOf(label.box, broadcast);
        for (const Point place : places) {
            const Box box = boxOf(*label.words, place);
            if (const int cost = least > 0 ? costOf(box, broadcast) : 0; cost < least && isFree(box, label)) {
                least = cost;
                label.box = box;
            }
        }
    };
    for (std::size_t i = 0; i < spacing.beats.size(); ++i) {
        std::optional<Label>& label = spacing.beats[i].label;
        const Beat& beat = plot.beats[i];
        if (label && beat.as<Note>() != nullptr)
            move(*label, placesAround({middleOf(spacing.beats[i]), grid.yOf(beat.lane)}, *label->words), {});
    }
    for (PlacedArrow& own : spacing.arrows) {
        if (own.label && !plot.arrows[own.arrow].isLost())
            move(*own.label, placesOn(own, grid), plot.arrows[own.arrow].broadcast);
    }
}

} // namespace ui::sequence
