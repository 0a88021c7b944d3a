// SPDX-License-Identifier: MIT
#include "ui/cluster/motion.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace ui::picture {

namespace {

// On a grid, so that a region has few rectangles.
QRect cellsAround(QPointF center, double reach)
{
    constexpr int cell = 32;
    const auto snapped = [](double at) { return static_cast<int>(std::floor(at / cell)) * cell; };
    return {QPoint(snapped(center.x() - reach), snapped(center.y() - reach)),
            QPoint(snapped(center.x() + reach) + cell - 1, snapped(center.y() + reach) + cell - 1)};
}

bool hasMovingWords(const Picture& picture)
{
    return picture.contents || !picture.flows.empty()
        || std::any_of(picture.packets.begin(), picture.packets.end(), [](const PacketShape& packet) {
               return packet.msg || packet.isNamed || (packet.fate == Fate::Lost && !packet.faint);
           });
}

Picture withoutMotion(Picture picture)
{
    picture.packets.clear();
    for (NodeShape& node : picture.nodes) {
        node.timerLeft.reset();
        node.timerRest.reset();
    }
    return picture;
}

} // namespace

std::optional<QRegion> movedBetween(const Picture& before, const Picture& after, double packetReach)
{
    if (after.nodes.size() + after.packets.size() > 20 || hasMovingWords(before) || hasMovingWords(after)
        || withoutMotion(before) != withoutMotion(after))
        return std::nullopt;
    QRegion region;
    for (const Picture* picture : {&before, &after}) {
        for (const PacketShape& packet : picture->packets)
            region += cellsAround(packet.center, packetReach);
    }
    for (std::size_t i = 0; i < after.nodes.size(); ++i) {
        const NodeShape& node = after.nodes[i];
        const double angle = 2 * std::numbers::pi * node.timerLeft.value_or(0);
        const double turned = std::abs(angle - 2 * std::numbers::pi * before.nodes[i].timerLeft.value_or(0));
        const double ring = node.radius * 1.06;
        if (turned > 0)
            region += cellsAround(node.center + QPointF(std::sin(angle), -std::cos(angle)) * ring,
                                  (std::min(turned, 2.0) + 0.05) * ring + 3);
    }
    return region;
}

} // namespace ui::picture
