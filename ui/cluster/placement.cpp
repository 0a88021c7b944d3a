// SPDX-License-Identifier: MIT
#include "ui/cluster/placement.h"

#include "ui/cluster/layout.h"

#include <QLineF>

#include <algorithm>
#include <cmath>
#include <limits>
#include <numbers>
#include <optional>

namespace ui::picture {

namespace {

constexpr std::size_t mostWithRoles = 9;
constexpr double counterOverhang = 15; // the "+605" before cells that stand in the middle
constexpr std::size_t fewNodes = 5; // they have room for their labels everywhere
constexpr std::size_t crowdedTop = 7; // the second node stands where the words of the first would

double angleOf(std::size_t i, double n)
{
    return -std::numbers::pi / 2 + 2 * std::numbers::pi * static_cast<double>(i) / n;
}

LabelSide sideOf(double angle, std::size_t nodes, bool roomBeside)
{
    const double across = std::cos(angle), down = std::sin(angle);
    const bool crowded = nodes > mostWithRoles;
    if (roomBeside && std::abs(across) > (crowded ? 0.45 : 0.6) && (crowded || down < 0.4))
        return across < 0 ? LabelSide::Left : LabelSide::Right;
    // Where there is no room beside, the lower half has its labels below and the rest above: out of each other's way.
    return down < (roomBeside ? -0.5 : 0.3) && nodes > 1 ? LabelSide::Above : LabelSide::Below;
}

} // namespace

Letters lettersOf(Lettering lettering, double scale)
{
    Letters letters;
    letters.labelled = lettering != Lettering::None;
    letters.roles = lettering != Lettering::None && lettering != Lettering::Short;
    letters.contents = lettering == Lettering::Contents;
    switch (lettering) {
    case Lettering::Contents:
        letters.cell = 30 * scale;
        letters.cellWidth = 56 * scale;
        letters.cells = 5;
        break;
    case Lettering::Large:
        letters.cell = letters.cellWidth = largeCell * scale;
        letters.cells = 5;
        letters.terms = true;
        break;
    case Lettering::Long:
    case Lettering::Full:
        letters.cell = letters.cellWidth = 9.5 * scale;
        letters.cells = lettering == Lettering::Long ? 10 : 7;
        break;
    case Lettering::Short:
        letters.cell = letters.cellWidth = 7.5 * scale;
        letters.cells = 6;
        break;
    case Lettering::None: letters.cells = 0; break;
    }
    letters.labelHeight = (letters.roles ? 34 : 18) * scale;
    const double pitch = letters.cellWidth + std::max(1.0, letters.cell * 0.12);
    letters.labelWidth = letters.labelled ? std::max(letters.cells * pitch + 30 * scale, (letters.roles ? 78 : 60) * scale) : 40 * scale;
    return letters;
}

namespace {

// Neighbors leave room for a message between them, and no node lies on another one's words. On a flat ring, those at
// the sides stand much closer than the average.
bool keepsDistance(const Placement& placement)
{
    constexpr double leastDistance = 2.9; // between two centers, in radii
    const std::size_t nodes = placement.centers.size();
    const QPointF reach = QPointF(1, 1) * placement.radius;
    for (std::size_t i = 0; i < nodes; ++i) {
        const QRectF words = wordsOf(placement.centers[i], placement.radius, placement.sides[i], placement);
        for (const QPointF neighbor : {placement.centers[(i + 1) % nodes], placement.centers[(i + nodes - 1) % nodes]}) {
            if (QLineF(placement.centers[i], neighbor).length() < leastDistance * placement.radius
                || (placement.labelled && words.intersects({neighbor - reach, neighbor + reach})))
                return false;
        }
    }
    return true;
}

// The words of each node beside it, outside of the ring: so the ring has all the height, and no message flies there.
std::optional<Placement> placeWithWordsBeside(std::size_t nodes, QSizeF size, double scale, Lettering lettering,
                                              double maxRadius = std::numeric_limits<double>::infinity())
{
    Placement placement;
    static_cast<Letters&>(placement) = lettersOf(lettering, scale);
    const double n = static_cast<double>(nodes);
    const double lowest = nodes % 2 == 1 ? std::cos(std::numbers::pi / n) : 1.0; // an odd ring has no node at its very bottom
    double widest = 0;
    for (std::size_t i = 0; i < nodes; ++i)
        widest = std::max(widest, std::abs(std::cos(angleOf(i, n))));
    const double share = placement.labelled ? 0.092 : 0.125; // names alone leave more room
    double radius = std::min(maxRadius, std::clamp(std::min(size.width(), size.height()) * share, 10.0, 50.0 * std::sqrt(scale)));
    double rx = 0, ry = 0, top = 0;
    const bool isAbove = nodes >= crowdedTop;
    for (int pass = 0; pass < 4; ++pass) {
        top = isAbove ? radius * crownReach + 6 + placement.block() : std::max(radius * crownReach + 6, placement.block() - radius * 0.2 + 4);
        const double below = std::max(radius * labelGap + 4, placement.block() - radius * 0.2) + 4;
        ry = (size.height() - top - below) / (1 + lowest);
        constexpr double clearance = 10; // cells that touch the edge look cut
        rx = (size.width() / 2 - radius * labelGap - labelMargin - placement.labelWidth - clearance) / widest;
        const double around = 2 * std::numbers::pi * std::sqrt((rx * rx + ry * ry) / 2);
        radius = std::min(radius, around / n * 0.31);
    }
    // Large cells are worth a ring that is a little lower than its room.
    if (const double lower = rx / 0.81; lettering == Lettering::Large && lower < ry && lower > 0.8 * ry) {
        top += (ry - lower) * (1 + lowest) / 2;
        ry = lower;
    }
    const double between = ry * 2 * std::numbers::pi / n; // neighbours at the sides, in height
    const double roundest = lettering == Lettering::Long ? 0.94 : 0.8; // rather fewer entries than a narrow ring
    if (ry < radius * 1.6 || rx < ry * roundest || between < placement.block() + 4)
        return std::nullopt;
    // Wide windows do not pull the ring apart. A low ring may be flatter, because its messages need the way.
    constexpr double usualAspect = 1.45, flattestAspect = 2.3, usefulHalfWidth = 250;
    rx = std::min(rx, std::clamp(usefulHalfWidth * scale, ry * usualAspect, ry * flattestAspect));
    placement.radius = radius;
    placement.middle = QPointF(size.width() / 2, top + ry);
    for (std::size_t i = 0; i < nodes; ++i) {
        const double angle = angleOf(i, n), across = std::cos(angle);
        constexpr double upright = 0.01;
        placement.centers.push_back(placement.middle + QPointF(rx * across, ry * std::sin(angle)));
        placement.sides.push_back(across < -upright  ? LabelSide::Left
                                  : across > upright ? LabelSide::Right
                                  : i == 0           ? (isAbove ? LabelSide::Above : LabelSide::UpperRight)
                                                     : LabelSide::LowerRight);
    }
    constexpr double smallestRadius = 16; // A term of two digits is still readable.
    if (radius > smallestRadius && !keepsDistance(placement))
        return placeWithWordsBeside(nodes, size, scale, lettering, std::max(smallestRadius, radius * 0.94));
    return placement;
}

} // namespace

Placement placeOnRing(std::size_t nodes, QSizeF size, double scale, bool labelled)
{
    if (labelled && nodes > 2 && nodes <= mostWithRoles) {
        for (const Lettering lettering : {Lettering::Large, Lettering::Long, Lettering::Full}) {
            if (lettering == Lettering::Large && nodes > maxNodesWithLargeCells)
                continue;
            if (auto placement = placeWithWordsBeside(nodes, size, scale, lettering))
                return *std::move(placement);
        }
    }
    if (!labelled && nodes > 2 && nodes < crowdedTop) {
        if (auto placement = placeWithWordsBeside(nodes, size, scale, Lettering::None))
            return *std::move(placement);
    }
    Placement placement;
    const double n = static_cast<double>(std::max<std::size_t>(1, nodes));
    placement.labelled = labelled;
    placement.roles = nodes <= mostWithRoles && (nodes <= 5 || size.width() > 420 * scale);
    placement.cell = labelled ? (placement.roles ? 9.5 : 7.5) * scale : 0;
    placement.labelHeight = labelled ? (placement.roles ? 34 : 18) * scale : 0;
    placement.cellWidth = placement.cell;
    placement.cells = placement.roles && size.width() > 640 * scale ? 10 : 6;
    const double pitch = placement.cell + std::max(1.0, placement.cell * 0.12);
    const double strip = placement.cells * pitch + 30 * scale; // with the number of hidden entries before it
    placement.labelWidth = labelled ? std::max(strip, 78 * scale) : 40 * scale;
    const double block = placement.labelHeight + placement.cell * 1.2 + 8 * scale;
    const double outside = labelled ? block : 20 * scale;

    // The radius follows from the room: a share of the shorter side, and no two neighbours touch.
    double radius = std::clamp(std::min(size.width(), size.height()) * 0.085, 10.0, 46.0 * std::sqrt(scale));
    // An odd ring has no node at its very bottom, and needs less room there.
    const double lowest = nodes > 2 && nodes % 2 == 1 ? std::cos(std::numbers::pi / n) : 1.0;
    double rx = 0, ry = 0, top = 0;
    bool beside = false;
    for (int pass = 0; pass < 4; ++pass) {
        const double crown = radius * 1.62;
        top = (nodes > 1 ? crown + outside : crown) + 4;
        const double bottom = size.height() - radius * labelGap - labelMargin - outside - 4;
        ry = std::max(8.0, (bottom - top) / (1 + lowest));
        const double withLabels = size.width() / 2 - radius * labelGap - labelMargin - placement.labelWidth - 4;
        beside = labelled && withLabels >= ry * 0.85;
        const double plain = size.width() / 2 - std::max(radius * 1.3, labelled ? placement.labelWidth / 2 + counterOverhang * scale : radius * 1.3 + 24 * scale) - 6;
        rx = std::clamp(beside ? withLabels : plain, 8.0, std::max(8.0, ry * 1.6)); // wide windows do not pull the ring apart
        const double around = 2 * std::numbers::pi * std::sqrt((rx * rx + ry * ry) / 2);
        radius = std::min(radius, std::max(5.0, around / n * (labelled ? 0.31 : 0.34)));
    }
    // In a very narrow picture the labels of the two lowest nodes would lie upon each other.
    const double words = 48 * scale;
    if (labelled && nodes > 2 && 2 * rx * std::sin(std::numbers::pi / n) < words)
        return placeOnRing(nodes, size, scale, false);
    const double between = ry * 2 * std::numbers::pi / n; // neighbours at the sides, in height
    const bool sixFit = nodes == 6 && rx * std::cos(std::numbers::pi / 6) > placement.labelWidth / 2 + radius * 1.3 && ry > block + radius * 3;
    if (labelled && nodes > fewNodes && ((!beside && !sixFit) || between < block))
        return placeOnRing(nodes, size, scale, false);
    placement.radius = radius;
    placement.middle = QPointF(size.width() / 2, nodes == 1 ? size.height() / 2 : top + ry);
    for (std::size_t i = 0; i < nodes; ++i) {
        const double angle = angleOf(i, n);
        placement.centers.push_back(nodes == 1 ? placement.middle : placement.middle + QPointF(rx * std::cos(angle), ry * std::sin(angle)));
        placement.sides.push_back(nodes == 1 ? LabelSide::Below : sideOf(angle, nodes, beside));
    }
    return placement;
}

} // namespace ui::picture
