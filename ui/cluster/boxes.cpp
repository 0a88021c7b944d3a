// SPDX-License-Identifier: MIT
// Nodes in the boxes of their data centers. The boxes are equal and stand around the middle of the picture, so that the
// line between any two of them is in view. They are as small as their nodes allow, which leaves the lines their length.
#include "ui/cluster/frames.h"
#include "ui/cluster/placement.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <set>

namespace ui::picture {

namespace {

constexpr double boxMargin = 8; // at the edges of the picture
constexpr double boxPadding = 3;
constexpr std::size_t maxBoxesWithClearLines = 5;

// Where the boxes stand, from −1 at the left and the top to 1 at the right and the bottom.
std::vector<QPointF> slotsFor(std::size_t boxes, QSizeF size)
{
    switch (boxes) {
    case 1:
        return {{0, 0}};
    case 2:
        return size.width() >= size.height() ? std::vector<QPointF>{{-1, 0}, {1, 0}}
                                             : std::vector<QPointF>{{0, -1}, {0, 1}};
    case 3:
        return {{-1, -1}, {1, -1}, {0, 1}};
    case 4:
        return {{-1, -1}, {1, -1}, {1, 1}, {-1, 1}};
    default:
        break;
    }
    const std::size_t levels = boxes / 2;
    std::vector<QPointF> places;
    for (std::size_t i = 0; i < boxes; ++i) {
        const auto level = static_cast<double>(std::min(i, boxes - i));
        places.emplace_back(
            std::sin(2 * std::numbers::pi * static_cast<double>(i) / static_cast<double>(boxes)),
            2 * level / static_cast<double>(levels) - 1);
    }
    const double widest = std::ranges::max(places, {}, &QPointF::x).x();
    for (QPointF& place : places)
        place.rx() /= widest;
    return places;
}

std::vector<QRectF> boxesAt(const std::vector<QPointF>& places, QSizeF box, const QRectF& area)
{
    const QSizeF free = (area.size() - box) / 2;
    std::vector<QRectF> boxes;
    for (const QPointF place : places) {
        boxes.emplace_back(QPointF(), box);
        boxes.back().moveCenter(area.center() + QPointF(place.x() * free.width(), place.y() * free.height()));
    }
    return boxes;
}

// Each pair's line is long enough for its delay, and runs through no third box.
bool leavesLinesClear(const std::vector<QRectF>& boxes, double scale)
{
    const bool hasManyLines = boxes.size() > maxBoxesWithClearLines;
    // The two diagonals of four boxes need room for both delays where they cross.
    const QSizeF least = (hasManyLines            ? QSizeF(10, 10)
                              : boxes.size() == 4 ? QSizeF(92, 44)
                                                  : QSizeF(62, 32))
        * scale;
    for (auto one = boxes.begin(); one != boxes.end(); ++one) {
        for (auto other = boxes.begin(); other != one; ++other) {
            const QLineF line = lineBetween(*one, *other);
            const bool isShort = std::abs(line.dx()) < least.width() && std::abs(line.dy()) < least.height();
            if (isShort || one->adjusted(-boxMargin, -boxMargin, boxMargin, boxMargin).intersects(*other))
                return false;
            const auto isInWay = [&](const QRectF& third) {
                return &third != &*one && &third != &*other && crosses(line, third.adjusted(-4, -4, 4, 4));
            };
            if (!hasManyLines && std::ranges::any_of(boxes, isInWay))
                return false;
        }
    }
    return true;
}

QRectF insideOf(const QRectF& box, double scale)
{
    return box.adjusted(boxPadding, titleHeightOf(box.width(), scale), -boxPadding, -boxPadding);
}

// From much to nothing. Notes find their room elsewhere.
std::vector<Letters> lettersInBoxes(double scale, bool hasRows)
{
    constexpr int cellsInRow = 4;
    std::vector<Letters> choices;
    for (const int cells : hasRows ? std::vector{cellsInRow, 0} : std::vector{0}) {
        for (const double type : {scale, 0.9 * scale, 0.8 * scale})
            choices.push_back(lettersOf(Lettering::Large, type, cells));
    }
    choices.push_back(lettersOf(Lettering::None, scale));
    for (Letters& letters : choices)
        letters.notes = 0;
    return choices;
}

// The largest nodes with these words, in the smallest boxes that hold them.
Placement fittedBoxes(const Letters& letters, std::size_t boxes, std::size_t fullest, QSizeF size)
{
    constexpr int steps = 40;
    constexpr double heightCost = 1.5; // A wide box has room for its name and its state.
    constexpr double narrowest = 96;   // for a name
    constexpr double roomy = 1.15; // Boxes that are a little larger than their nodes need look less cramped.
    const double usual =
        std::clamp(std::min(size.width(), size.height()) * 0.08, 13.0, 38 * std::sqrt(letters.scale));
    const QRectF area = QRectF(QPointF(), size).adjusted(boxMargin, boxMargin, -boxMargin, -boxMargin);
    const std::vector<QPointF> places = slotsFor(boxes, size);
    std::set<double> heights;
    for (const QPointF place : places)
        heights.insert(place.y());
    const auto levels =
        static_cast<int>(heights.size()); // Boxes that reached into another level would look tangled.
    Placement best;
    static_cast<Letters&>(best) = letters;
    best.boxes = boxesAt(places, area.size() / static_cast<double>(boxes + 1), area);
    std::pair bestWorth(0.0, 0.0);
    for (int across = 1; across <= steps; ++across) {
        for (int down = 1; down <= steps / levels; ++down) {
            const QSizeF box(area.width() * across / steps, area.height() * down / steps);
            const double radius = radiusInRows(fullest, insideOf({{}, box}, letters.scale).size(), letters);
            const bool hasTitleRoom = box.width() >= std::min(narrowest * letters.scale, area.width() / 4);
            const std::pair worth(std::floor(std::min(radius, usual * roomy)),
                                  -(box.width() + heightCost * box.height()));
            if (!hasTitleRoom || worth <= bestWorth
                || !leavesLinesClear(boxesAt(places, box, area), letters.scale))
                continue;
            bestWorth = worth;
            best.boxes = boxesAt(places, box, area);
            best.radius = std::min(radius, usual);
        }
    }
    return best;
}

} // namespace

double titleHeightOf(double boxWidth, double scale)
{
    constexpr double widthOfBoth = 150;
    return (boxWidth >= widthOfBoth * scale ? 22 : 34) * scale;
}

Placement placeInBoxes(const std::vector<std::size_t>& boxOfNode, QSizeF size, double scale, bool hasRows)
{
    constexpr double radiusForWords = 15; // A smaller disc would be lost above its own words.
    constexpr double smallestRadius = 4;
    std::vector<std::vector<std::size_t>> members(std::ranges::max(boxOfNode) + 1);
    for (std::size_t node = 0; node < boxOfNode.size(); ++node)
        members[boxOfNode[node]].push_back(node);
    const std::size_t fullest = std::ranges::max(members, {}, &std::vector<std::size_t>::size).size();
    Placement placement;
    for (const Letters& letters : lettersInBoxes(scale, hasRows)) {
        placement = fittedBoxes(letters, members.size(), fullest, size);
        if (placement.radius >= radiusForWords * letters.scale)
            break;
    }
    placement.radius = std::max(placement.radius, smallestRadius);
    placement.middle = QRectF(QPointF(), size).center();
    placement.sides.assign(boxOfNode.size(), LabelSide::Below);
    placement.centers.resize(boxOfNode.size());
    for (std::size_t box = 0; box < members.size(); ++box) {
        const std::vector<QPointF> centers =
            centersInRows(members[box].size(), insideOf(placement.boxes[box], placement.scale), placement);
        for (std::size_t i = 0; i < centers.size(); ++i)
            placement.centers[members[box][i]] = centers[i];
    }
    return placement;
}

} // namespace ui::picture
