// SPDX-License-Identifier: MIT
// Nodes in rows: all of them, or each datacentre in a box of its own.
#include "ui/cluster/placement.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ui::picture {

namespace {

constexpr double largestRadius = 46;
constexpr double margin = 10; // at the picture's edges

struct Rows {
    std::vector<std::size_t> lengths;
    std::size_t columns = 1;
};

// All rows alike, the last one with what is left.
Rows evenRows(std::size_t nodes, std::size_t columns)
{
    Rows rows{{}, columns};
    for (std::size_t left = nodes; left > 0; left -= rows.lengths.back())
        rows.lengths.push_back(std::min(left, columns));
    return rows;
}

// Every other row is one shorter and stands in the gaps, so that no three nodes stand in one line.
Rows staggeredRows(std::size_t nodes, std::size_t columns)
{
    Rows rows{{}, columns};
    bool isShort = false;
    for (std::size_t left = nodes; left > 0; left -= rows.lengths.back()) {
        rows.lengths.push_back(std::min(left, isShort && columns > 1 ? columns - 1 : columns));
        isShort = !isShort;
    }
    return rows;
}

// What stands below a node: its words, or its short name alone.
double heightBelow(const Letters& letters)
{
    return labelMargin + letters.block();
}

// The radius that so many rows and columns leave in a room.
double radiusIn(QSizeF room, const Rows& rows, const Letters& letters)
{
    const double across = room.width() / static_cast<double>(rows.columns);
    const double down = room.height() / static_cast<double>(rows.lengths.size());
    if (letters.labelled && across < letters.labelWidth + 2)
        return 0;
    const double high = (down - heightBelow(letters)) / (crownReach + labelGap);
    return std::min(high, across / (2 * selectionRing + 0.5));
}

Rows bestRows(std::size_t nodes, QSizeF room, const Letters& letters, bool staggered, double& radius)
{
    const auto usual = static_cast<std::size_t>(std::ceil(std::sqrt(static_cast<double>(nodes))));
    Rows best = staggered ? staggeredRows(nodes, usual) : evenRows(nodes, usual);
    radius = 0;
    for (std::size_t columns = 1; columns <= nodes; ++columns) {
        Rows rows = staggered ? staggeredRows(nodes, columns) : evenRows(nodes, columns);
        const double found = std::min(radiusIn(room, rows, letters), largestRadius * 1.02);
        if (found > radius + 0.01) {
            radius = found;
            best = std::move(rows);
        }
    }
    return best;
}

void putInRows(Placement& placement, const std::vector<std::size_t>& who, const Rows& rows, const QRectF& room)
{
    const double across = room.width() / static_cast<double>(rows.columns);
    const double down = room.height() / static_cast<double>(rows.lengths.size());
    const double above = placement.radius * crownReach, below = placement.radius * labelGap + heightBelow(placement);
    std::size_t next = 0;
    for (std::size_t row = 0; row < rows.lengths.size(); ++row) {
        const double top = room.top() + down * static_cast<double>(row) + (down - above - below) / 2;
        const double left = room.center().x() - across * static_cast<double>(rows.lengths[row]) / 2;
        for (std::size_t column = 0; column < rows.lengths[row]; ++column)
            placement.centers[who[next++]] = QPointF(left + across * (static_cast<double>(column) + 0.5), top + above);
    }
}

// Words are worth a smaller node, down to this size.
double leastRadius(const Letters& letters)
{
    return letters.labelled ? 13 * std::sqrt(letters.scale) : 0;
}

// Boxes side by side in so many bands, each as wide as its nodes need.
std::vector<QRectF> boxesIn(QSizeF size, const std::vector<std::vector<std::size_t>>& groups, std::size_t bands, double gap)
{
    std::vector<QRectF> boxes;
    const double height = (size.height() - 2 * margin - gap * static_cast<double>(bands - 1)) / static_cast<double>(bands);
    std::size_t next = 0;
    for (std::size_t band = 0; band < bands; ++band) {
        const std::size_t end = groups.size() * (band + 1) / bands;
        double weight = 0;
        const auto weightOf = [&groups](std::size_t i) { return std::max(1.0, std::pow(static_cast<double>(groups[i].size()), 0.8)); };
        for (std::size_t i = next; i < end; ++i)
            weight += weightOf(i);
        const double room = size.width() - 2 * margin - gap * static_cast<double>(end - next - 1);
        double left = margin;
        for (; next < end; ++next) {
            const double width = room * weightOf(next) / weight;
            boxes.emplace_back(left, margin + static_cast<double>(band) * (height + gap), width, height);
            left += width + gap;
        }
    }
    return boxes;
}

QRectF insideOf(const QRectF& box, double scale)
{
    return box.adjusted(margin, titleHeight(scale), -margin, -margin / 2);
}

} // namespace

double titleHeight(double scale)
{
    return 26 * scale;
}

Placement placeInGrid(std::size_t nodes, QSizeF size, double scale)
{
    Placement placement;
    const QRectF room = QRectF(QPointF(), size).adjusted(margin, margin / 2, -margin, -margin / 2);
    std::vector<std::size_t> all(nodes);
    std::iota(all.begin(), all.end(), std::size_t{0});
    placement.centers.resize(nodes);
    placement.sides.assign(nodes, LabelSide::Below);
    placement.middle = room.center();
    for (const Letters& letters : choicesOfLetters(nodes, scale)) {
        static_cast<Letters&>(placement) = letters;
        double radius = 0;
        const Rows rows = bestRows(nodes, room.size(), placement, false, radius);
        if (radius < leastRadius(letters))
            continue;
        placement.radius = std::clamp(radius, 5.0, largestRadius * std::sqrt(scale));
        putInRows(placement, all, rows, room);
        break;
    }
    return placement;
}

Placement placeInBoxes(const std::vector<std::vector<std::size_t>>& groups, QSizeF size, double scale)
{
    Placement best;
    const std::size_t nodes = std::accumulate(groups.begin(), groups.end(), std::size_t{0}, [](std::size_t sum, const auto& group) { return sum + group.size(); });
    best.centers.resize(nodes);
    best.sides.assign(nodes, LabelSide::Below);
    best.middle = QPointF(size.width() / 2, size.height() / 2);
    const double gap = 30 * std::sqrt(scale); // where a partition's wall stands
    for (const Letters& letters : choicesOfLetters(nodes, scale)) {
        static_cast<Letters&>(best) = letters;
        best.radius = 0;
        for (std::size_t bands = 1; bands <= std::min<std::size_t>(4, groups.size()); ++bands) {
            const std::vector<QRectF> boxes = boxesIn(size, groups, bands, gap);
            double least = largestRadius * std::sqrt(scale);
            for (std::size_t i = 0; i < groups.size(); ++i) {
                double radius = 0;
                bestRows(groups[i].size(), insideOf(boxes[i], scale).size(), best, true, radius);
                least = std::min(least, radius);
            }
            if (least > best.radius) {
                best.radius = least;
                best.boxes = boxes;
            }
        }
        if (best.radius >= leastRadius(letters) && !best.boxes.empty())
            break;
    }
    if (best.boxes.empty())
        best.boxes = boxesIn(size, groups, 1, gap);
    best.radius = std::max(best.radius, 4.0);
    for (std::size_t i = 0; i < groups.size(); ++i) {
        double radius = 0;
        const QRectF room = insideOf(best.boxes[i], scale);
        const Rows rows = bestRows(groups[i].size(), room.size(), best, true, radius);
        putInRows(best, groups[i], rows, room);
    }
    return best;
}

} // namespace ui::picture
