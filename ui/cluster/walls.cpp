// SPDX-License-Identifier: MIT
#include "ui/cluster/walls.h"

#include "ui/cluster/boundaries.h"

#include <QLineF>

#include <algorithm>
#include <cmath>

namespace ui::picture {

using raft::NodeId;

namespace {

constexpr int bridge = noGroup; // stands in several groups: no wall beside it

struct Run { // neighbours on the ring in the same group
    int group = 0;
    std::size_t first = 0, last = 0; // places on the ring
};

int groupOf(const NodeId& id, const std::vector<std::vector<NodeId>>& groups)
{
    int found = static_cast<int>(groups.size()); // in no group: alone
    int times = 0;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        if (std::find(groups[i].begin(), groups[i].end(), id) != groups[i].end()) {
            found = static_cast<int>(i);
            ++times;
        }
    }
    return times > 1 ? bridge : found;
}

struct Ring {
    std::vector<QPointF> centers; // by angle around the middle
    std::vector<int> groups;
    QPointF middle;
    double radius = 0;

    std::size_t size() const { return centers.size(); }
    // A point beyond the ring, between place `i` and the next.
    QPointF gapAfter(std::size_t i) const
    {
        const QPointF between = (centers[i] + centers[(i + 1) % size()]) / 2;
        const QPointF out = between - middle;
        const double length = std::max(1.0, std::hypot(out.x(), out.y()));
        return middle + out / length * (length + radius * (size() > 2 ? 1.5 : 3.5));
    }
};

Ring ringOf(const Picture& picture, const std::vector<std::vector<NodeId>>& groups)
{
    Ring ring;
    ring.middle = picture.middle;
    ring.radius = picture.radius;
    std::vector<std::pair<double, const NodeShape*>> byAngle;
    for (const NodeShape& node : picture.nodes) {
        const QPointF way = node.center - picture.middle;
        byAngle.emplace_back(std::atan2(way.y(), way.x()), &node);
    }
    std::sort(byAngle.begin(), byAngle.end());
    for (const auto& [angle, node] : byAngle) {
        ring.centers.push_back(node->center);
        ring.groups.push_back(groupOf(node->id, groups));
    }
    return ring;
}

std::vector<Run> runsOf(const Ring& ring)
{
    std::vector<Run> runs;
    const std::size_t n = ring.size();
    for (std::size_t i = 0; i < n; ++i) {
        if (ring.groups[i] == ring.groups[(i + n - 1) % n])
            continue;
        Run run{ring.groups[i], i, i};
        while (ring.groups[(run.last + 1) % n] == run.group)
            run.last = (run.last + 1) % n;
        runs.push_back(run);
    }
    return runs;
}

WallShape bent(QPointF start, QPointF control, QPointF end)
{
    constexpr int pieces = 24;
    LinkShape curve;
    curve.start = start;
    curve.control = control;
    curve.end = end;
    WallShape wall;
    for (int i = 0; i <= pieces; ++i)
        wall.line.append(curve.at(static_cast<double>(i) / pieces));
    return wall;
}

// Around one run: from the gap before it to the gap behind it, bent towards the middle.
WallShape around(const Ring& ring, const Run& run)
{
    const std::size_t n = ring.size();
    if (n == 2) { // straight across the one link
        const QPointF way = ring.centers[1] - ring.centers[0];
        const double length = std::max(1.0, std::hypot(way.x(), way.y()));
        const QPointF across(-way.y() / length * ring.radius * 3, way.x() / length * ring.radius * 3);
        return bent(ring.middle - across, ring.middle, ring.middle + across);
    }
    const QPointF start = ring.gapAfter((run.first + n - 1) % n), end = ring.gapAfter(run.last), chord = (start + end) / 2;
    return bent(start, chord + (ring.middle - chord) * (run.first == run.last ? 0.75 : 0.35), end);
}

WallShape spoke(const Ring& ring, std::size_t gap, QPointF inner)
{
    const QPointF start = ring.gapAfter(gap);
    return bent(start, (start + inner) / 2, inner);
}

// Half way between neighbours, wherever they stand.
std::vector<WallShape> wallsAnywhere(const Picture& picture, const std::vector<std::vector<NodeId>>& parts)
{
    std::vector<QPointF> places;
    std::vector<int> groups;
    for (const NodeShape& node : picture.nodes) {
        const bool hasWordsBelow = picture.arrangement != Arrangement::Free && node.side == LabelSide::Below; // half way between them, too
        places.push_back(node.center + QPointF(0, hasWordsBelow ? (node.label.bottom() + node.logRect.height() - node.center.y() - node.radius * crownReach) / 2 : 0));
        groups.push_back(groupOf(node.id, parts));
    }
    std::vector<QRectF> boxes;
    std::vector<int> groupsOfBoxes;
    for (const BoxShape& box : picture.boxes) {
        for (const NodeId& node : box.nodes) {
            const int group = groupOf(node, parts);
            if (node == box.nodes.front())
                groupsOfBoxes.push_back(group);
            else if (group != groupsOfBoxes.back())
                groupsOfBoxes.clear(); // the partition goes through a datacentre
            if (groupsOfBoxes.empty())
                break;
        }
        boxes.push_back(box.rect);
        if (groupsOfBoxes.size() != boxes.size())
            break;
    }
    const bool areWhole = !boxes.empty() && groupsOfBoxes.size() == picture.boxes.size();
    const double reach = picture.radius * 2.4;
    const QRectF area = QPolygonF(QList<QPointF>(places.begin(), places.end())).boundingRect().adjusted(-reach, -reach, reach, reach);
    std::vector<WallShape> walls;
    for (QPolygonF& line : areWhole ? boundariesBetween(boxes, groupsOfBoxes) : boundariesBetween(places, groups, area))
        walls.push_back({std::move(line), 0});
    return walls;
}

struct Crossing {
    double share = 0;      // of the lane
    qsizetype segment = 0; // of the wall
    QPointF point;
};

std::vector<Crossing> crossingsOf(const LinkShape& lane, const QPolygonF& wall)
{
    constexpr int steps = 12;
    std::vector<Crossing> crossings;
    for (int i = 0; i < steps; ++i) {
        const QLineF part(lane.at(static_cast<double>(i) / steps), lane.at(static_cast<double>(i + 1) / steps));
        const double left = std::min(part.x1(), part.x2()), right = std::max(part.x1(), part.x2());
        const double top = std::min(part.y1(), part.y2()), bottom = std::max(part.y1(), part.y2());
        for (qsizetype k = 0; k + 1 < wall.size(); ++k) {
            const QPointF a = wall[k], b = wall[k + 1];
            if (std::max(a.x(), b.x()) < left || std::min(a.x(), b.x()) > right || std::max(a.y(), b.y()) < top || std::min(a.y(), b.y()) > bottom)
                continue;
            QPointF where;
            if (part.intersects(QLineF(a, b), &where) == QLineF::BoundedIntersection)
                crossings.push_back({(i + (part.length() > 0 ? QLineF(part.p1(), where).length() / part.length() : 0.0)) / steps, k, where});
        }
    }
    return crossings;
}

// The part of a line between two distances from its start. `along` holds the distance of each of its points.
QPolygonF sectionOf(const QPolygonF& line, const QList<double>& along, double from, double to)
{
    QPolygonF section;
    for (qsizetype k = 0; k + 1 < line.size(); ++k) {
        const double first = std::max(from, along[k]), last = std::min(to, along[k + 1]);
        if (first >= last)
            continue;
        const auto at = [&](double distance) { return QLineF(line[k], line[k + 1]).pointAt((distance - along[k]) / (along[k + 1] - along[k])); };
        if (section.isEmpty())
            section.append(at(first));
        section.append(at(last));
    }
    return section;
}

} // namespace

std::vector<WallShape> wallsOf(const Picture& picture, const raft::trace::fault::Partition& partition)
{
    std::vector<std::vector<NodeId>> parts = partition.groups;
    for (const NodeShape& node : picture.nodes) {
        if (groupOf(node.id, parts) == static_cast<int>(parts.size())) // nodes in no group are cut off from each other, too
            parts.push_back({node.id});
    }
    if (picture.arrangement != Arrangement::Ring)
        return wallsAnywhere(picture, parts);
    std::vector<WallShape> walls;
    const Ring ring = ringOf(picture, parts);
    const std::vector<Run> runs = runsOf(ring);
    if (runs.size() < 2)
        return walls;
    const auto isBridge = [](const Run& run) { return run.group == bridge; };
    if (std::any_of(runs.begin(), runs.end(), isBridge)) {
        const std::size_t n = ring.size();
        for (const Run& run : runs) { // from every gap that is not beside a bridge to the middle
            if (!isBridge(run) && ring.groups[(run.last + 1) % n] != bridge)
                walls.push_back(spoke(ring, run.last, ring.middle));
        }
        return walls;
    }
    if (runs.size() == 2) {
        const auto length = [&](const Run& run) { return (run.last + ring.size() - run.first) % ring.size(); };
        walls.push_back(around(ring, length(runs[0]) <= length(runs[1]) ? runs[0] : runs[1]));
        return walls;
    }
    std::vector<int> groups;
    for (const Run& run : runs)
        groups.push_back(run.group);
    std::sort(groups.begin(), groups.end());
    const bool eachOnce = std::adjacent_find(groups.begin(), groups.end()) == groups.end();
    if (eachOnce) { // they meet in the middle
        for (const Run& run : runs)
            walls.push_back(spoke(ring, run.last, ring.middle));
        return walls;
    }
    const int most = *std::max_element(groups.begin(), groups.end(), [&](int a, int b) {
        return std::count(ring.groups.begin(), ring.groups.end(), a) < std::count(ring.groups.begin(), ring.groups.end(), b);
    });
    for (const Run& run : runs) {
        if (run.group != most)
            walls.push_back(around(ring, run));
    }
    return walls;
}

std::vector<WallShape> withGapsFor(const std::vector<LinkShape>& lanes, const std::vector<WallShape>& walls, double clearance)
{
    std::vector<WallShape> sections;
    for (const WallShape& wall : walls) {
        QList<double> along{0.0};
        for (qsizetype k = 1; k < wall.line.size(); ++k)
            along.append(along.last() + QLineF(wall.line[k - 1], wall.line[k]).length());
        std::vector<double> gaps;
        for (const LinkShape& lane : lanes) {
            for (const Crossing& crossing : crossingsOf(lane, wall.line))
                gaps.push_back(along[crossing.segment] + QLineF(wall.line[crossing.segment], crossing.point).length());
        }
        if (gaps.empty()) {
            sections.push_back(wall);
            continue;
        }
        gaps.push_back(-clearance);
        gaps.push_back(along.last() + clearance);
        std::sort(gaps.begin(), gaps.end());
        for (std::size_t i = 1; i < gaps.size(); ++i) {
            const double from = gaps[i - 1] + clearance, to = gaps[i] - clearance;
            if (to - from > 2 * clearance) // a shorter stub would not look like a wall
                sections.push_back({sectionOf(wall.line, along, from, to), wall.fault});
        }
    }
    return sections;
}

std::optional<double> wallOn(const LinkShape& lane, const std::vector<WallShape>& walls)
{
    std::optional<double> nearest;
    for (const WallShape& wall : walls) {
        for (const Crossing& crossing : crossingsOf(lane, wall.line))
            nearest = std::min(nearest.value_or(1.0), crossing.share);
    }
    return nearest;
}

} // namespace ui::picture
