// SPDX-License-Identifier: MIT
#include "ui/cluster/sides.h"

#include "ui/cluster/frames.h"

#include <QLineF>

#include <algorithm>
#include <cmath>
#include <map>
#include <numbers>

namespace ui::picture {

using namespace raft;
using namespace raft::trace;

namespace {

double cross(QPointF origin, QPointF a, QPointF b)
{
    return (a.x() - origin.x()) * (b.y() - origin.y()) - (a.y() - origin.y()) * (b.x() - origin.x());
}

// The convex hull of discs, by Andrew's monotone chain.
QPolygonF hullOf(const QList<QPointF>& centers, double reach)
{
    constexpr int corners = 36;
    std::vector<QPointF> points;
    for (const QPointF& center : centers) {
        for (int i = 0; i < corners; ++i) {
            const double angle = 2 * std::numbers::pi * i / corners;
            points.push_back(center + QPointF(std::cos(angle), std::sin(angle)) * reach);
        }
    }
    std::ranges::sort(points, {}, [](QPointF point) { return std::pair(point.x(), point.y()); });
    QPolygonF hull;
    for (int half = 0; half < 2; ++half) {
        const qsizetype start = hull.size();
        for (const QPointF& point : points) {
            while (hull.size() >= start + 2 && cross(hull[hull.size() - 2], hull.last(), point) <= 0)
                hull.removeLast();
            hull.append(point);
        }
        hull.removeLast();
        std::ranges::reverse(points);
    }
    return hull;
}

// The shortest lines that connect the centers (Prim).
QList<QLineF> treeOf(QList<QPointF> rest)
{
    QList<QLineF> tree;
    QList<QPointF> reached{rest.takeLast()};
    while (!rest.isEmpty()) {
        QLineF best(reached.first(), rest.first());
        for (const QPointF& from : reached) {
            for (const QPointF& to : rest)
                best = QLineF(from, to).length() < best.length() ? QLineF(from, to) : best;
        }
        tree.append(best);
        reached.append(best.p2());
        rest.removeOne(best.p2());
    }
    return tree;
}

} // namespace

// A region across several boxes would hide them, so each box has its own part. The largest part has the label.
void addSides(Picture& picture, const scene::Scene& scene)
{
    for (const auto& [side, standing] : scene.sides) {
        SideShape whole;
        whole.hasMajority = standing.hasMajority;
        std::map<const FrameShape*, std::vector<NodeId>> parts;
        for (const std::size_t i : side) {
            whole.nodes.push_back(picture.nodes[i].id);
            parts[frameOf(picture, picture.nodes[i].id)].push_back(picture.nodes[i].id);
        }
        const auto largest =
            std::ranges::max_element(parts, {}, [](const auto& part) { return part.second.size(); });
        for (const auto& [frame, nodes] : parts) {
            SideShape& shape = picture.sides.emplace_back(whole);
            shape.enclosed = nodes;
            if (frame == largest->first)
                shape.label = standing.label;
        }
    }
}

void outlineSides(Picture& picture)
{
    for (SideShape& shape : picture.sides) {
        shape.reach = picture.radius * labelGap + 2;
        shape.centers.clear();
        shape.strangers.clear();
        QList<QPointF> others;
        for (const NodeShape& node : picture.nodes)
            (std::ranges::contains(shape.enclosed, node.id) ? shape.centers : others).append(node.center);
        shape.hull = hullOf(shape.centers, shape.reach);
        const QPolygonF near = hullOf(shape.centers, shape.reach + picture.radius * 0.8);
        const auto isInside = [&near](QPointF center) { return near.containsPoint(center, Qt::OddEvenFill); };
        if (std::ranges::any_of(others, isInside))
            std::ranges::copy_if(others, std::back_inserter(shape.strangers), isInside);
    }
}

void addWalls(Picture& picture)
{
    for (LinkShape& link : picture.links) {
        if (const auto border = link.cut ? borderOn(link, picture) : std::nullopt) {
            link.barrier = *border;
            link.walled = true;
        }
    }
}

std::optional<double> borderOn(const LinkShape& lane, const Picture& picture)
{
    std::optional<double> border;
    for (const SideShape& side : picture.sides) {
        if (!std::ranges::contains(side.enclosed, lane.from))
            continue;
        if (std::ranges::contains(side.nodes, lane.to))
            return std::nullopt;
        constexpr double step = 1.0 / 32;
        double share = 3 * step;
        while (side.strangers.isEmpty() && share < 1 - 3 * step
               && side.hull.containsPoint(lane.at(share), Qt::OddEvenFill))
            share += step;
        border = std::max(border.value_or(0), share);
    }
    return border;
}

// Where other nodes stand in between, the side is a chain of discs that leaves them out.
QPainterPath regionOf(const SideShape& side)
{
    QPainterPath region;
    if (side.strangers.isEmpty()) {
        region.addPolygon(side.hull);
        region.closeSubpath();
        return region;
    }
    for (const QLineF& line : treeOf(side.centers)) {
        QPainterPath band;
        band.addPolygon(hullOf({line.p1(), line.p2()}, side.reach * 0.3));
        band.closeSubpath();
        region |= band;
    }
    for (const bool isOwn : {false, true}) {
        for (const QPointF& center : isOwn ? side.centers : side.strangers) {
            QPainterPath disc;
            disc.addPolygon(hullOf({center}, side.reach + (isOwn ? 0 : 3)));
            disc.closeSubpath();
            region = isOwn ? region.united(disc) : region.subtracted(disc);
        }
    }
    return region;
}

} // namespace ui::picture
