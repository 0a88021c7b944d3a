// SPDX-License-Identifier: MIT
#include "ui/cluster/frames.h"

#include <QPainterPathStroker>

#include <cmath>
#include <numbers>

namespace ui::picture {

namespace {

constexpr double fullTurn = 2 * std::numbers::pi;

// Clockwise, because y grows downward.
double angleOfRay(QPointF ray)
{
    return std::atan2(ray.y(), ray.x());
}

double turnBetween(double from, double to)
{
    return std::fmod(to - from + 2 * fullTurn, fullTurn);
}

// How far a node's disc and words reach around the ring from its center: clockwise for 1, and the other way for -1.
double angularReach(const NodeShape& node, QPointF middle, double direction)
{
    double reach = 0;
    for (const QRectF& room : {roomOfDisc(node.center, node.radius), node.room}) {
        for (const QPointF corner : {room.topLeft(), room.topRight(), room.bottomLeft(), room.bottomRight()})
            reach =
                std::max(reach,
                         direction
                             * std::remainder(angleOfRay(corner - middle) - angleOfRay(node.center - middle),
                                              fullTurn));
    }
    return reach;
}

// It halves the room that two neighbors leave between them, but never comes close to either.
QLineF borderBetween(const NodeShape& last, const NodeShape& next, QPointF middle)
{
    constexpr double leastShare = 0.3;
    const double from = angleOfRay(last.center - middle);
    const double apart = turnBetween(from, angleOfRay(next.center - middle));
    const double free = (angularReach(last, middle, 1) + apart - angularReach(next, middle, -1)) / 2;
    const double angle = from + std::clamp(free, leastShare * apart, (1 - leastShare) * apart);
    const double length = (QLineF(middle, last.center).length() + QLineF(middle, next.center).length()) / 2;
    return {middle, middle + QPointF(std::cos(angle), std::sin(angle)) * length};
}

} // namespace

void addFrames(Picture& picture, const raft::trace::ClusterState& state, const Look& look)
{
    if (picture.arrangement != Arrangement::Ring)
        return;
    for (scene::DataCenterLabel& label : scene::labelsOfFrames(state))
        picture.frames.push_back({std::move(label)});
    for (scene::PairLabel& label : scene::labelsOfPairs(state, look.usualDelay))
        picture.pairs.push_back({std::move(label)});
}

void outlineFrames(Picture& picture)
{
    std::vector<FrameShape>& frames = picture.frames;
    if (frames.size() == 1) {
        frames.front().sector = QRectF(QPointF(), picture.size);
        return;
    }
    for (std::size_t i = 0; i < frames.size(); ++i) {
        const FrameShape& next = frames[(i + 1) % frames.size()];
        frames[i].border = borderBetween(*picture.node(frames[i].label.nodes.back()),
                                         *picture.node(next.label.nodes.front()), picture.middle);
    }
    constexpr int corners = 4; // of the arc, which lies outside of the picture
    const double outside =
        2 * (picture.middle.manhattanLength() + picture.size.width() + picture.size.height());
    for (std::size_t i = 0; i < frames.size(); ++i) {
        const double from =
            angleOfRay(frames[(i + frames.size() - 1) % frames.size()].border.p2() - picture.middle);
        const double turn = turnBetween(from, angleOfRay(frames[i].border.p2() - picture.middle));
        frames[i].sector = {picture.middle};
        for (int k = 0; k <= corners; ++k) {
            const double angle = from + turn * k / corners;
            frames[i].sector << picture.middle + QPointF(std::cos(angle), std::sin(angle)) * outside;
        }
    }
}

QPainterPath regionOf(const FrameShape& frame, const Picture& picture)
{
    constexpr double gap = 10, edge = 2, corner = 10;
    QPainterPath whole, sector;
    whole.addRoundedRect(QRectF(QPointF(), picture.size).adjusted(edge, edge, -edge, -edge), corner, corner);
    if (picture.frames.size() == 1)
        return whole;
    sector.addPolygon(frame.sector);
    sector.closeSubpath();
    QPainterPathStroker borders;
    borders.setWidth(gap);
    return whole.intersected(sector.subtracted(borders.createStroke(sector)));
}

std::vector<QLineF> bordersBetween(const PairShape& pair, const Picture& picture)
{
    std::vector<QLineF> borders;
    for (const auto& [first, second] :
         {std::pair(pair.label.one, pair.label.other), std::pair(pair.label.other, pair.label.one)}) {
        if ((first + 1) % picture.frames.size() == second)
            borders.push_back(picture.frames[first].border);
    }
    return borders;
}

const FrameShape* frameAt(const Picture& picture, QPointF point)
{
    // A title that has no room in its own frame reaches into another.
    auto found = std::ranges::find_if(picture.frames,
                                      [&](const FrameShape& each) { return each.room.contains(point); });
    if (found == picture.frames.end())
        found = std::ranges::find_if(picture.frames, [&](const FrameShape& each) {
            return each.sector.containsPoint(point, Qt::OddEvenFill);
        });
    return found != picture.frames.end() && picture.isInView(point, 0) ? &*found : nullptr;
}

const PairShape* pairAt(const Picture& picture, QPointF point)
{
    const auto found =
        std::ranges::find_if(picture.pairs, [&](const PairShape& each) { return each.room.contains(point); });
    return found != picture.pairs.end() ? &*found : nullptr;
}

} // namespace ui::picture
