// SPDX-License-Identifier: MIT
// Nodes on a ring. Up to nine have logs with readable terms. Where room is short, the rows of entries get shorter
// first. Then the discs shrink, and the type with them.
#include "ui/cluster/layout.h"

#include <QLineF>

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <numbers>
#include <optional>
#include <tuple>
#include <utility>

namespace ui::picture {

namespace {

constexpr double ringEdge = 3;      // Words that touch the edge of the picture look cut.
constexpr double smallestDisc = 13; // A term of two digits is still readable.
constexpr double ampleLink = 150;   // A message and its name fit on such a link.
constexpr int shortestRow = 4;      // a count and three entries
constexpr double upright = 0.01;    // A node that is this near to the middle is at the top or the bottom.

// The places on a ring of radius 1, clockwise from the top. As `evenness` rises to 1, their heights become evenly
// spaced, which leaves the most room for the words beside them.
std::vector<QPointF> placesOnRing(std::size_t nodes, double evenness)
{
    const std::size_t levels = std::max<std::size_t>(1, nodes / 2);
    const auto heightOf = [nodes](std::size_t level) {
        return -std::cos(2 * std::numbers::pi * static_cast<double>(level) / static_cast<double>(nodes));
    };
    std::vector<QPointF> places;
    for (std::size_t i = 0; i < nodes; ++i) {
        const std::size_t level = std::min(i, nodes - i);
        const double even =
            -1 + (1 + heightOf(levels)) * static_cast<double>(level) / static_cast<double>(levels);
        const double y = std::lerp(heightOf(level), even, evenness);
        places.emplace_back((level == i ? 1 : -1) * std::sqrt(std::max(0.0, 1 - y * y)), y);
    }
    return places;
}

struct RingRoom {
    double top = 0, bottom = 0; // from the edges of the picture to the outermost centers
    double aside = 0;
    double tallest = 0; // the most that the ring may be higher than wide
};

void spread(Placement& placement, const std::vector<QPointF>& places, QSizeF size, RingRoom room)
{
    // Wide windows do not pull the ring apart. A low ring may be flatter, because its messages need the way.
    constexpr double usualAspect = 1.45, flattestAspect = 2.6, usefulHalfWidth = 250;
    const double widest = std::ranges::max(places, {}, &QPointF::x).x();
    const double span = 1 + std::ranges::max(places, {}, &QPointF::y).y();
    constexpr double lowestWithMargins = 360, widestMargin = 14;
    const double spare = std::clamp((size.height() - lowestWithMargins) / 10, 0.0, widestMargin);
    room.top += spare;
    const double height = std::max(0.0, size.height() - room.top - room.bottom - spare);
    double down = span > 0 ? height / span : 0;
    double across = std::clamp(usefulHalfWidth * placement.scale, down * usualAspect, down * flattestAspect);
    if (widest > upright)
        across = std::clamp((size.width() / 2 - room.aside) / widest, 0.0, across);
    down = std::min(down, across * room.tallest);
    placement.middle = {size.width() / 2, room.top + (height - down * span) / 2 + down};
    for (const QPointF place : places)
        placement.centers.push_back(placement.middle + QPointF(across * place.x(), down * place.y()));
}

double shortestLink(const Placement& placement)
{
    double shortest = std::numeric_limits<double>::infinity();
    for (std::size_t i = 0; i < placement.centers.size(); ++i) {
        for (std::size_t k = 0; k < i; ++k)
            shortest = std::min(shortest, QLineF(placement.centers[i], placement.centers[k]).length());
    }
    return shortest;
}

// Neighbors leave room for a message between them, and words stay beside their own node and clear of all else.
bool isClear(const Placement& placement, QSizeF size)
{
    constexpr double leastDistance = 3.1; // between two centers, in radii
    constexpr double leastLink = 62;
    if (shortestLink(placement)
        < std::max(leastDistance * placement.radius, leastLink * std::min(1.0, placement.scale)))
        return false;
    for (std::size_t i = 0; i < placement.centers.size(); ++i) {
        const QRectF words = wordsAt(placement, i);
        if (!QRectF(QPointF(), size).contains(words)
            || std::abs(placement.shiftOf(i)) > placement.radius + placement.block() / 2)
            return false;
        for (std::size_t k = 0; k < placement.centers.size(); ++k) {
            if (k != i
                && (words.intersects(roomOfDisc(placement.centers[k], placement.radius))
                    || words.intersects(wordsAt(placement, k))))
                return false;
        }
    }
    return true;
}

// Moves the words on one side of the ring up or down until none lies on another. Tucked words stay in place.
void stack(Placement& placement, LabelSide side, LabelSide tucked, double height)
{
    std::vector<std::size_t> column;
    for (std::size_t i = 0; i < placement.centers.size(); ++i) {
        if (placement.sides[i] == side || placement.sides[i] == tucked)
            column.push_back(i);
    }
    std::ranges::sort(column, {}, [&](std::size_t i) { return placement.centers[i].y(); });
    double limit = ringEdge;
    for (const std::size_t i : column) {
        if (placement.sides[i] == side)
            placement.shifts[i] += std::max(0.0, limit - wordsAt(placement, i).top());
        limit = wordsAt(placement, i).bottom() + 1;
    }
    std::ranges::reverse(column);
    limit = height - ringEdge;
    for (const std::size_t i : column) {
        if (placement.sides[i] == side)
            placement.shifts[i] -= std::max(0.0, wordsAt(placement, i).bottom() - limit);
        limit = wordsAt(placement, i).top() - 1;
    }
}

// The words stand outside of the ring, where no message flies. As `tightness` rises to 1, the ring gives up its
// round shape and the margins that keep the words of its first and last node off their links.
// If it `tucks` the words of its outermost nodes below them, a narrow picture has a wider ring.
Placement withWordsBeside(Placement placement, std::size_t nodes, QSizeF size, double tightness, bool tucks)
{
    constexpr double offAxis =
        0.6; // in radii: how far those words reach past their node's center, toward its links
    const double radius = placement.radius;
    const double offLinks = (placement.block() - radius * offAxis) * (1 - tightness);
    const double belowCenter = (placement.block() - placement.head() / 2) * (1 - tightness);
    const std::vector<QPointF> places = placesOnRing(nodes, tightness);
    const double widest = std::ranges::max(places, {}, &QPointF::x).x();
    const auto isTucked = [&](QPointF place) { return tucks && std::abs(place.x()) > widest - upright; };
    double halfWidth = size.width() / 2;
    for (const QPointF place : places) {
        const double reach = placement.labelWidth + ringEdge
            + (isTucked(place) ? -radius / 2 : radius * labelGap + labelMargin);
        if (place.x() > upright)
            halfWidth = std::min(halfWidth, (size.width() / 2 - reach) * widest / place.x());
    }
    spread(placement, places, size,
           {.top = std::max(radius * crownReach, offLinks) + ringEdge,
            .bottom = std::max(radius * labelGap, nodes % 2 == 0 ? offLinks : belowCenter) + ringEdge,
            .aside = size.width() / 2 - halfWidth,
            .tallest = 1.15 + 0.45 * tightness});
    for (std::size_t i = 0; i < nodes; ++i) {
        const bool isBottom = i > 0 && std::abs(places[i].x()) < upright;
        placement.sides.push_back(isBottom || places[i].x() < -upright ? LabelSide::Left : LabelSide::Right);
        if (isTucked(places[i]))
            placement.sides[i] = places[i].x() < 0 ? LabelSide::BelowLeft : LabelSide::BelowRight;
        placement.shifts.push_back(placement.head() / 2 * (i == 0 || isBottom ? 1 : 0));
        if (i == 0 || isBottom)
            placement.shifts[i] += isBottom ? -radius * offAxis : radius * offAxis - placement.block();
    }
    // The words of these two stand nearer to their node if the shift would be too far to tell whose they are.
    const double farthest = radius + placement.block() / 2 - 1;
    for (double& shift : placement.shifts)
        shift = std::clamp(shift, -farthest, farthest);
    stack(placement, LabelSide::Left, LabelSide::BelowLeft, size.height());
    stack(placement, LabelSide::Right, LabelSide::BelowRight, size.height());
    return placement;
}

// For a narrow picture.
Placement withWordsBelow(Placement placement, std::size_t nodes, QSizeF size, double evenness)
{
    const double radius = placement.radius;
    spread(placement, placesOnRing(nodes, evenness), size,
           {.top = std::max(radius * crownReach, placement.head() / 2) + ringEdge,
            .bottom = radius * labelGap + labelMargin + placement.block() + ringEdge,
            .aside = placement.labelWidth / 2 + ringEdge,
            .tallest = 1.8});
    placement.sides.assign(nodes, LabelSide::Below);
    placement.sides.front() = nodes > 1 ? LabelSide::Right : LabelSide::Below;
    return placement;
}

// Of the rings with these words and discs, the one whose messages have the longest way.
std::optional<Placement> bestRing(const Placement& plain, std::size_t nodes, QSizeF size)
{
    enum class Style : std::uint8_t { Beside, Tucked, Below };
    // Words beside a node are the easiest to assign to it, and words below it lie in the way of messages.
    constexpr std::array worths{std::pair(Style::Beside, 1.35), std::pair(Style::Tucked, 1.15),
                                std::pair(Style::Below, 1.0)};
    std::optional<Placement> best;
    double longest = 0;
    for (const auto& [style, worth] : worths) {
        if (nodes < (style == Style::Tucked ? 4U : style == Style::Beside ? 2U : 1U))
            continue;
        if (style == Style::Tucked && best && shortestLink(*best) >= ampleLink * plain.scale)
            continue;
        for (const double tightness : {0.0, 0.5, 1.0}) {
            Placement tried = style == Style::Below
                ? withWordsBelow(plain, nodes, size, tightness)
                : withWordsBeside(plain, nodes, size, tightness, style == Style::Tucked);
            if (!isClear(tried, size))
                continue;
            if (const double way = shortestLink(tried) * worth; way > longest)
                std::tie(best, longest) = std::pair(std::move(tried), way);
            break;
        }
    }
    return best;
}

// Rows never cost the discs or the type their size. Long ones get only the room that a round ring leaves, and short
// ones must leave the messages their way.
Placement withLongerRows(const Placement& ring, QSizeF size)
{
    const std::size_t nodes = ring.centers.size();
    Placement plain;
    plain.radius = ring.radius;
    for (const int cells : {12, 10, 8}) {
        static_cast<Letters&>(plain) = lettersOf(Lettering::Large, ring.scale, cells);
        for (const double tightness : {0.0, 0.5, 1.0}) {
            const Placement tried = withWordsBeside(plain, nodes, size, tightness, false);
            const double halfWidth = std::ranges::max(tried.centers, {}, &QPointF::x).x() - tried.middle.x();
            const bool isRound =
                halfWidth >= std::min(std::max(size.height() * 0.36, 150 * ring.scale), 250 * ring.scale);
            if (nodes > 1 && (isRound || nodes == 2) && isClear(tried, size))
                return tried;
        }
    }
    constexpr double tolerance = 0.9;
    for (const int cells : {6, shortestRow}) {
        static_cast<Letters&>(plain) = lettersOf(Lettering::Large, ring.scale, cells);
        const std::optional<Placement> tried = bestRing(plain, nodes, size);
        if (tried && shortestLink(*tried) >= std::min(shortestLink(ring) * tolerance, ampleLink * ring.scale))
            return *tried;
    }
    return ring;
}

std::optional<Placement> readableRing(std::size_t nodes, QSizeF size, double scale, int leastCells)
{
    constexpr double shareOfPicture = 0.08, largestDisc = 42, step = 0.9;
    constexpr double roomyLink = 90;   // Such links and whole discs are worth a slightly smaller type.
    constexpr double discForType = 16; // A smaller disc would be lost beside its own words.
    const double usual = std::clamp(std::min(size.width(), size.height()) * shareOfPicture, smallestDisc,
                                    std::max(smallestDisc, largestDisc * std::sqrt(scale)));
    constexpr double clearGain = 1.15;
    const auto sizeOf = [](const Placement& ring) { return shortestLink(ring) * ring.radius; };
    std::optional<Placement> best;
    for (const double type : typeScales(scale)) {
        if (best && type < scale * 0.8)
            break;
        Placement plain;
        static_cast<Letters&>(plain) = lettersOf(Lettering::Large, type, leastCells);
        std::optional<Placement> ring;
        plain.radius = usual;
        while (!ring && plain.radius >= std::min(usual, discForType * type)) {
            ring = bestRing(plain, nodes, size);
            plain.radius *= step;
        }
        if (ring && (!best || sizeOf(*ring) > sizeOf(*best) * clearGain))
            best = ring;
        if (best && best->radius >= usual * step && shortestLink(*best) >= roomyLink * std::max(1.0, type))
            break;
    }
    if (!best || leastCells == 0)
        return best;
    return withLongerRows(*best, size);
}

// Many nodes: the words stand outside of the ring, at its sides, or above and below where it is flat.
Placement crowdedRing(std::size_t nodes, QSizeF size, double scale, Lettering lettering, bool hasRows)
{
    constexpr double flat = 0.45, shareOfWay = 0.32;
    Placement placement;
    static_cast<Letters&>(placement) = lettersOf(lettering, scale, hasRows ? shortestRow : 0);
    const std::vector<QPointF> places = placesOnRing(nodes, 0);
    const double outside = placement.labelled ? placement.block() + labelMargin : 20 * scale;
    placement.radius =
        std::clamp(std::min(size.width(), size.height()) * 0.085, 10.0, 46.0 * std::sqrt(scale));
    for (int pass = 0; pass < 3; ++pass) { // The radius and the room for the ring depend on each other.
        const double radius = placement.radius;
        placement.centers.clear();
        spread(placement, places, size,
               {.top = radius * crownReach + outside + ringEdge,
                .bottom = radius * labelGap + outside + ringEdge,
                .aside = radius * labelGap + labelMargin + placement.labelWidth + ringEdge,
                .tallest = 1.6});
        placement.radius =
            std::min(radius, std::max(4.0, shortestLink(placement) * shareOfWay * (nodes > 15 ? 1.3 : 1)));
    }
    for (const QPointF place : places) {
        const LabelSide beside = place.x() < 0 ? LabelSide::Left : LabelSide::Right;
        placement.sides.push_back(std::abs(place.x()) > flat ? beside
                                      : place.y() < 0        ? LabelSide::Above
                                                             : LabelSide::Below);
    }
    return placement;
}

} // namespace

QRectF wordsAt(const Placement& placement, std::size_t i)
{
    return wordsOf(placement.centers[i], placement.radius, placement.sides[i], placement)
        .translated(0, placement.shiftOf(i));
}

Placement placeOnRing(std::size_t nodes, QSizeF size, double scale, bool labelled, bool hasRows)
{
    if (nodes == 0)
        return {};
    if (labelled && nodes <= maxNodesWithLargeCells) {
        if (auto ring = readableRing(nodes, size, scale, hasRows ? shortestRow : 0))
            return *std::move(ring);
    }
    if (labelled) {
        for (const Lettering lettering : {Lettering::Full, Lettering::Short}) {
            const Placement ring = crowdedRing(nodes, size, scale, lettering, hasRows);
            if (isClear(ring, size))
                return ring;
        }
    }
    return crowdedRing(nodes, size, scale, Lettering::None, false);
}

} // namespace ui::picture
