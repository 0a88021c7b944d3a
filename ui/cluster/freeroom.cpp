// SPDX-License-Identifier: MIT
#include "ui/cluster/freeroom.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <tuple>
#include <utility>

namespace ui::picture {

// The nearest room is either at the wished height or touches an obstacle above or below, so only those heights are
// tried. At each height, the obstacles leave gaps, and each gap has one best place.
QRectF freeRoom(QSizeF size, QPointF wish, const QRectF& area, const std::vector<QRectF>& taken,
                const std::function<bool(const QRectF&)>& isSuitable)
{
    constexpr double gap = 3;
    if (size.width() > area.width() || size.height() > area.height())
        return {};
    const double lowest = area.bottom() - size.height();
    const QPointF best(std::clamp(wish.x() - size.width() / 2, area.left(), area.right() - size.width()),
                       std::clamp(wish.y() - size.height() / 2, area.top(), lowest));
    std::vector<double> tops{best.y(), area.top(), lowest};
    for (const QRectF& other : taken)
        tops.insert(tops.end(), {other.bottom() + gap, other.top() - gap - size.height()});
    std::erase_if(tops, [&](double top) { return top < area.top() || top > lowest; });
    std::ranges::sort(tops, {}, [&](double top) { return std::pair(std::abs(top - best.y()), top); });

    QRectF found;
    double nearest = std::numeric_limits<double>::infinity();
    std::vector<std::pair<double, double>> blocked;
    for (const double top : tops) {
        if (std::abs(top - best.y()) >= nearest)
            break;
        blocked.assign(1, {area.right(), area.right()});
        for (const QRectF& other : taken) {
            if (!other.isEmpty() && other.top() < top + size.height() + 1 && other.bottom() > top - 1)
                blocked.emplace_back(std::min(other.left() - gap, area.right()), other.right() + gap);
        }
        std::ranges::sort(blocked);
        double left = area.left();
        for (const auto& [from, to] : blocked) {
            if (left <= from - size.width()) {
                const QRectF room(QPointF(std::clamp(best.x(), left, from - size.width()), top), size);
                const double distance = std::hypot(room.left() - best.x(), top - best.y());
                if (distance < nearest && (!isSuitable || isSuitable(room)))
                    std::tie(found, nearest) = std::pair(room, distance);
            }
            left = std::max(left, to);
        }
    }
    return found;
}

} // namespace ui::picture
