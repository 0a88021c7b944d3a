// SPDX-License-Identifier: MIT
#include "raftcore/analysis/sequence/sheet.h"

#include <algorithm>
#include <cmath>

namespace ui::sequence {

namespace {

double distanceToLine(Point point, Point from, Point to)
{
    const Point way{to.x - from.x, to.y - from.y};
    const double along =
        ((point.x - from.x) * way.x + (point.y - from.y) * way.y) / (way.x * way.x + way.y * way.y);
    const double share = std::clamp(along, 0.0, 1.0);
    return std::hypot(from.x + way.x * share - point.x, from.y + way.y * share - point.y);
}

} // namespace

// Words and symbols come first, then the nearest arrow, and then a band, which arrows may cross.
std::optional<std::size_t> Sheet::itemAt(Point point) const
{
    const Box here = Box::around(point, 1, 1);
    for (const Figure& figure : figures) {
        if (figure.form == Figure::Form::Words && figure.item && figure.box.overlaps(here))
            return figure.item;
    }
    std::optional<std::size_t> nearest, band;
    double reach = em / 2;
    for (std::size_t i = 0; i < items.size(); ++i) {
        const Item& item = items[i];
        if (item.box.overlaps(here) && item.kind != Item::Kind::Band)
            return i;
        if (item.box.overlaps(here))
            band = i;
        if (const double away =
                item.arrow ? distanceToLine(point, item.arrow->first, item.arrow->second) : reach;
            away < reach) {
            reach = away;
            nearest = i;
        }
    }
    return nearest ? nearest : band;
}

} // namespace ui::sequence
