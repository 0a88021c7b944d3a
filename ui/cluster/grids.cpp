// SPDX-License-Identifier: MIT
// Nodes in rows.
#include "ui/cluster/placement.h"

#include <algorithm>
#include <cmath>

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

Rows bestRows(std::size_t nodes, QSizeF room, const Letters& letters, double& radius)
{
    const auto usual = static_cast<std::size_t>(std::ceil(std::sqrt(static_cast<double>(nodes))));
    Rows best = evenRows(nodes, usual);
    radius = 0;
    for (std::size_t columns = 1; columns <= nodes; ++columns) {
        Rows rows = evenRows(nodes, columns);
        const double found = std::min(radiusIn(room, rows, letters), largestRadius * 1.02);
        if (found > radius + 0.01) {
            radius = found;
            best = std::move(rows);
        }
    }
    return best;
}

// Words are worth a smaller node, down to this size.
double leastRadius(const Letters& letters)
{
    return letters.labelled ? 13 * std::sqrt(letters.scale) : 0;
}

} // namespace

double radiusInRows(std::size_t nodes, QSizeF room, const Letters& letters)
{
    double radius = 0;
    bestRows(nodes, room, letters, radius);
    return radius;
}

std::vector<QPointF> centersInRows(std::size_t nodes, const QRectF& room, const Placement& placement)
{
    double largest = 0;
    const Rows rows = bestRows(nodes, room.size(), placement, largest);
    const double across = room.width() / static_cast<double>(rows.columns);
    const double down = room.height() / static_cast<double>(rows.lengths.size());
    const double above = placement.radius * crownReach, below = placement.radius * labelGap + heightBelow(placement);
    std::vector<QPointF> centers;
    for (std::size_t row = 0; row < rows.lengths.size(); ++row) {
        const double top = room.top() + down * static_cast<double>(row) + (down - above - below) / 2;
        const double left = room.center().x() - across * static_cast<double>(rows.lengths[row]) / 2;
        for (std::size_t column = 0; column < rows.lengths[row]; ++column)
            centers.emplace_back(left + across * (static_cast<double>(column) + 0.5), top + above);
    }
    return centers;
}

Placement placeInGrid(std::size_t nodes, QSizeF size, double scale, bool hasRows)
{
    Placement placement;
    const QRectF room = QRectF(QPointF(), size).adjusted(margin, margin / 2, -margin, -margin / 2);
    placement.centers.resize(nodes);
    placement.sides.assign(nodes, LabelSide::Below);
    placement.middle = room.center();
    for (const Letters& letters : choicesOfLetters(nodes, scale, hasRows)) {
        static_cast<Letters&>(placement) = letters;
        const double radius = radiusInRows(nodes, room.size(), placement);
        if (radius < leastRadius(letters))
            continue;
        placement.radius = std::clamp(radius, 5.0, largestRadius * std::sqrt(scale));
        placement.centers = centersInRows(nodes, room, placement);
        break;
    }
    return placement;
}

} // namespace ui::picture
