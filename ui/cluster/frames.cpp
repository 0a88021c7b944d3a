// SPDX-License-Identifier: MIT
#include "ui/cluster/frames.h"

#include "ui/cluster/freeroom.h"
#include "ui/cluster/ruler.h"

#include <cmath>

namespace ui::picture {

namespace {

// A delay stands on its line, and if possible on no other. A short line has it at its side.
QRectF roomOnLine(const PairShape& pair, const Picture& picture, const std::vector<QRectF>& taken)
{
    const QSizeF size = sizeOfWords(pair.words, FontRole::Small, picture.typeScale) + QSizeF(4, 0);
    const QRectF area(QPointF(), picture.size);
    for (const bool mayCross : {false, true}) {
        for (const double share : {0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.15, 0.85}) {
            QRectF room(QPointF(), size);
            room.moveCenter(pair.line.pointAt(share));
            const auto isCrossed = [&](const PairShape& other) {
                return &other != &pair && crosses(other.line, room);
            };
            if (area.contains(room) && (mayCross || std::ranges::none_of(picture.pairs, isCrossed))
                && std::ranges::none_of(taken, [&](const QRectF& other) { return other.intersects(room); }))
                return room;
        }
    }
    const double reach = size.height();
    return freeRoom(size, pair.line.center(), area, taken, [&](const QRectF& room) {
        return crosses(pair.line, room.adjusted(-reach, -reach, reach, reach));
    });
}

template <class Shape, class Test>
const Shape* firstShape(const std::vector<Shape>& shapes, Test test)
{
    const auto found = std::ranges::find_if(shapes, test);
    return found != shapes.end() ? &*found : nullptr;
}

} // namespace

void addFrames(Picture& picture, const scene::Scene& scene)
{
    if (picture.arrangement != Arrangement::Ring)
        return;
    for (const scene::DataCenterLabel& label : scene.frames)
        picture.frames.push_back({label});
    for (const scene::PairLabel& label : scene.pairs)
        picture.pairs.push_back({label});
}

void outlineFrames(Picture& picture, const std::vector<QRectF>& boxes)
{
    constexpr std::size_t maxPairsWithFullWords = 6; // Between more lines, they would take each other's room.
    const double margin = 8 * picture.typeScale;
    for (std::size_t i = 0; i < picture.frames.size(); ++i) {
        const QRectF& box = picture.frames[i].box = boxes.at(i);
        picture.frames[i].room = {box.left() + margin, box.top() + 3, box.width() - 2 * margin,
                                  titleHeightOf(box.width(), picture.typeScale) - 3};
    }
    std::vector<PairShape*> shortestFirst;
    for (PairShape& pair : picture.pairs) {
        pair.line = lineBetween(boxes.at(pair.label.one), boxes.at(pair.label.other));
        shortestFirst.push_back(&pair);
    }
    std::ranges::stable_sort(shortestFirst, {}, [](const PairShape* pair) { return pair->line.length(); });
    std::vector<QRectF> taken = boxes;
    for (PairShape* pair : shortestFirst) {
        pair->words = picture.pairs.size() <= maxPairsWithFullWords ? scene::fullWordsOf(pair->label)
                                                                    : pair->label.delay;
        pair->room = roomOnLine(*pair, picture, taken);
        if (pair->room.isNull()) {
            pair->words = pair->label.delay;
            pair->room = roomOnLine(*pair, picture, taken);
        }
        taken.push_back(pair->room);
    }
}

QLineF lineBetween(const QRectF& one, const QRectF& other)
{
    const QLineF centers(one.center(), other.center());
    const auto shareInside = [&centers](const QRectF& box) {
        constexpr double upright = 1e-6;
        return std::min(box.width() / std::max(upright, std::abs(centers.dx())),
                        box.height() / std::max(upright, std::abs(centers.dy())))
            / 2;
    };
    return {centers.pointAt(shareInside(one)), centers.pointAt(1 - shareInside(other))};
}

bool crosses(const QLineF& line, const QRectF& rect)
{
    const auto meets = [&line](QPointF from, QPointF to) {
        return line.intersects({from, to}, nullptr) == QLineF::BoundedIntersection;
    };
    return rect.contains(line.p1()) || rect.contains(line.p2()) || meets(rect.topLeft(), rect.bottomRight())
        || meets(rect.topRight(), rect.bottomLeft());
}

const FrameShape* frameOf(const Picture& picture, const raft::NodeId& node)
{
    return firstShape(picture.frames,
                      [&](const FrameShape& each) { return std::ranges::contains(each.label.nodes, node); });
}

const PairShape* pairOf(const Picture& picture, const raft::NodeId& one, const raft::NodeId& other)
{
    const std::pair<const FrameShape*, const FrameShape*> ends =
        std::minmax({frameOf(picture, one), frameOf(picture, other)});
    return firstShape(picture.pairs, [&](const PairShape& each) {
        return ends == std::pair(&picture.frames[each.label.one], &picture.frames[each.label.other]);
    });
}

const FrameShape* frameAt(const Picture& picture, QPointF point)
{
    return firstShape(picture.frames, [&](const FrameShape& each) { return each.box.contains(point); });
}

const PairShape* pairAt(const Picture& picture, QPointF point)
{
    return firstShape(picture.pairs, [&](const PairShape& each) { return each.room.contains(point); });
}

} // namespace ui::picture
