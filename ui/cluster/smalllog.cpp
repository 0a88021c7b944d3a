// SPDX-License-Identifier: MIT
#include "ui/cluster/smalllog.h"

#include <algorithm>
#include <cmath>
#include <string>

namespace ui::picture {

using raft::Index;
using raft::trace::NodeState;

namespace {

// "+12" stands before the cells, if there are more entries than cells: the width of the words, and the room for them.
double widthOfWords(std::uint64_t hidden, double scale)
{
    constexpr double digit = 7.2; // and as much for what parts thousands, and the +
    const auto digits = static_cast<double>(std::to_string(hidden).size());
    return digit * (digits + std::floor((digits - 1) / 3) + 1) * scale;
}
constexpr double usualCounter = 30;
double widthOfCounter(std::uint64_t last, double scale)
{
    return std::max(usualCounter * scale, widthOfWords(last, scale));
}
constexpr double gapToCells = 5;

// A wide counter takes the place of cells: the whole keeps its width.
std::uint64_t cellsBeside(double counter, const Placement& placement, double pitch, double scale)
{
    const double missing = std::max(0.0, counter - usualCounter * scale) / pitch;
    return static_cast<std::uint64_t>(std::max(1.0, placement.cells - std::ceil(missing)));
}

} // namespace

void addLog(NodeShape& shape, const NodeState& node, const Placement& placement, double scale)
{
    const double cell = placement.cellWidth;
    const double gap = placement.gap();
    const std::uint64_t last = node.log.lastIndex().value();
    double counter = widthOfCounter(last, scale);
    const std::uint64_t mostCells = cellsBeside(counter, placement, cell + gap, scale);
    const std::uint64_t first = std::max(node.log.firstIndex().value(), last >= mostCells ? last - mostCells + 1 : 1);
    const auto count = static_cast<double>(last >= first ? last - first + 1 : 0);
    shape.hiddenEntries = last >= first ? first - 1 : last;
    shape.folded = node.log.firstIndex().previous();
    const double width = std::max(1.0, count) * (cell + gap) - gap;
    double left = shape.center.x() - width / 2;
    if (shape.side == LabelSide::Left)
        left = shape.label.right() - width;
    if (isRight(shape.side)) { // the counter begins where the name does, and the cells follow it
        counter = std::min(counter, widthOfWords(shape.hiddenEntries, scale) + gapToCells);
        left = shape.label.left() + (shape.hiddenEntries > 0 ? counter : 0);
    }
    const double top = shape.label.bottom() + std::min(cell * 0.2, 3 * scale);
    shape.logRect = QRectF(left, top, width, placement.cell);
    if (shape.hiddenEntries > 0) {
        constexpr double overhang = 4; // the words are taller than a cell
        shape.counter = QRectF(left - counter, top - overhang, counter - gapToCells, placement.cell + 2 * overhang);
    }
    for (std::uint64_t i = first; i <= last; ++i) {
        const Index index(i);
        if (!node.log.contains(index))
            continue;
        const double x = left + static_cast<double>(i - first) * (cell + gap);
        const std::shared_ptr<const raft::Entry>& entry = node.log.at(index);
        shape.log.push_back({index, entry->term, index <= node.commitIndex, !shape.isDiskKnown || index <= node.durableIndex, QRectF(x, top, cell, placement.cell),
                             placement.contents ? entry : nullptr, false, placement.terms});
    }
}

} // namespace ui::picture
