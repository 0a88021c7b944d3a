// SPDX-License-Identifier: MIT
#include "raftcore/analysis/sequence/fieldsbox.h"

#include "raftcore/analysis/sequence/words.h"

#include <algorithm>
#include <cmath>

namespace ui::sequence {

namespace {

constexpr double padding = 0.45;
constexpr double searchStep = 0.7;
// Covering an arrow, or its own, costs the box as much as this distance in ems.
constexpr double costOfArrow = 5, costOfOwnArrow = 60;

double distanceTo(const Box& box, Point point)
{
    return std::hypot(std::clamp(point.x, box.left, box.right) - point.x,
                      std::clamp(point.y, box.top, box.bottom) - point.y);
}

FieldsBox inRowOfTimes(const View& view, const Grid& grid, const TextList& fields, double x)
{
    const Text all = Text::join(fields, ", ");
    Words line = measured(view, all, Type::Small);
    for (std::size_t length = all.toStdString().size(); line.width + 2 * padding > grid.right && length > 1;)
        line = measured(view, text::plain(all, --length), Type::Small);
    const double width = line.width + 2 * padding;
    return {Box::around({std::max(width / 2, std::min(x, grid.right - width / 2)), grid.timesY()}, width,
                        lineHeight),
            {line}};
}

} // namespace

FieldsBox fieldsBoxOf(const View& view, const Grid& grid, const Arrow& arrow, const PlacedArrow& placed,
                      std::span<const PlacedArrow> arrows, std::span<const Box> taken)
{
    const TextList fields = fieldsOfMessage(*arrow.message);
    const bool isSilentlyLost = arrow.isLost() && arrow.end != Arrow::End::Lost; // Its name does not say so.
    std::vector<Words> lines{measured(
        view, arrow.name.text + (isSilentlyLost ? ", " + SequenceTr::tr("lost") : Text()), Type::Strong)};
    for (const Text& line : fields)
        lines.push_back(measured(view, line, Type::Small));
    const double width = std::ranges::max(lines, {}, &Words::width).width + 2 * padding;
    const double height = lineHeight * static_cast<double>(lines.size()) + padding;
    const Point middle{(placed.tail.x + placed.tip.x) / 2, (placed.tail.y + placed.tip.y) / 2};
    const double top = grid.incidentsY() - lineHeight / 2;
    const auto countIn = [](double room) { return room < 0 ? 0 : static_cast<int>(room / searchStep) + 1; };

    std::optional<Box> best;
    double least = INFINITY;
    for (int row = 0; row < countIn(grid.timesY() - lineHeight / 2 - height - top); ++row) {
        for (int column = 0; column < countIn(grid.right - width - grid.left); ++column) {
            const Point corner{grid.left + column * searchStep, top + row * searchStep};
            const Box box{corner.x, corner.y, corner.x + width, corner.y + height};
            double cost = distanceTo(box, middle);
            if (cost >= least || std::ranges::any_of(taken, [wide = box.grown(0.1, 0.1)](const Box& each) {
                    return each.overlaps(wide);
                }))
                continue;
            for (const PlacedArrow& other : arrows) {
                if (crosses(other.tail, other.tip, box))
                    cost += &other == &placed ? costOfOwnArrow : costOfArrow;
                if (Box::around(other.tip, 1, 1).overlaps(box))
                    cost += 2 * costOfArrow;
            }
            if (cost < least) {
                least = cost;
                best = box;
            }
        }
    }
    return best ? FieldsBox{*best, std::move(lines)} : inRowOfTimes(view, grid, fields, middle.x);
}

} // namespace ui::sequence
