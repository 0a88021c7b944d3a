// SPDX-License-Identifier: MIT
#include "ui/cluster/sides.h"

#include "ui/cluster/linkcondition.h"

#include <QCoreApplication>
#include <QLineF>

#include <algorithm>
#include <cmath>
#include <map>
#include <numbers>
#include <numeric>

namespace ui::picture {

using namespace raft;
using namespace raft::trace;

namespace {

struct SidesTr {
    Q_DECLARE_TR_FUNCTIONS(ui::ClusterPainter)
};

bool isOn(const Side& side, std::size_t node)
{
    return std::ranges::binary_search(side, node);
}

// A node that is in no group is alone.
std::vector<Side> splitBy(const std::vector<Side>& sides, const fault::Partition& partition, const ClusterState& state)
{
    std::vector<Side> parts;
    for (const Side& side : sides) {
        for (const std::vector<NodeId>& group : partition.groups)
            std::ranges::copy_if(side, std::back_inserter(parts.emplace_back()),
                                 [&](std::size_t i) { return std::ranges::count(group, state.nodes[i].id) > 0; });
        for (const std::size_t i : side)
            parts.push_back({i});
    }
    return parts;
}

// Nodes stay together as long as any message passes between them, in either direction.
std::vector<Side> splitByCuts(const std::vector<Side>& sides, const ClusterState& state)
{
    std::vector<Side> parts;
    for (Side rest : sides) {
        while (!rest.empty()) {
            Side part{rest.back()};
            rest.pop_back();
            for (std::size_t k = 0; k < part.size(); ++k) {
                const NodeId& id = state.nodes[part[k]].id;
                const auto linked = std::ranges::partition(rest, [&](std::size_t i) {
                    return state.isCut(id, state.nodes[i].id) && state.isCut(state.nodes[i].id, id);
                });
                part.insert(part.end(), linked.begin(), linked.end());
                rest.erase(linked.begin(), linked.end());
            }
            std::ranges::sort(part);
            parts.push_back(std::move(part));
        }
    }
    return parts;
}

std::vector<Side> largestOnly(std::vector<Side> parts)
{
    std::ranges::stable_sort(parts, std::greater(), &Side::size);
    std::vector<Side> kept;
    for (Side& part : parts) {
        if (!part.empty() && std::ranges::none_of(kept, [&](const Side& side) { return std::ranges::includes(side, part); }))
            kept.push_back(std::move(part));
    }
    std::ranges::sort(kept);
    return kept;
}

bool isUnbroken(const Side& side, std::size_t nodes, bool isRing)
{
    return std::ranges::count_if(side, [&](std::size_t i) { return !isOn(side, isRing ? (i + 1) % nodes : i + 1); }) <= 1;
}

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

// A side goes by the configuration of its own leader, which may differ from the newest one.
void label(SideShape& shape, const Side& side, const ClusterState& state)
{
    const NodeState* leader = nullptr;
    for (const std::size_t i : side) {
        const NodeState& node = state.nodes[i];
        if (node.up && node.role == Role::Leader && (leader == nullptr || node.currentTerm > leader->currentTerm))
            leader = &node;
    }
    const Configuration& members = leader != nullptr && !leader->configuration.voters.empty() ? leader->configuration : *state.members();
    const auto isHere = [&](const NodeId& id) { return std::ranges::count(shape.nodes, id) > 0; };
    const auto isRunning = [&](const NodeId& id) {
        const NodeState* node = isHere(id) ? state.node(id) : nullptr;
        return node != nullptr && node->up && !node->paused && node->role != Role::Learner;
    };
    const auto share = [&](const std::vector<NodeId>& voters) {
        return SidesTr::tr("%1 of %2", "voters").arg(std::ranges::count_if(voters, isHere)).arg(voters.size());
    };
    const QString count = members.isJoint() ? SidesTr::tr("%1 old and %2 new", "shares of voters").arg(share(members.outgoing), share(members.voters))
                                            : share(members.voters);
    const bool isMajority = quorumState(members, isHere) == QuorumState::Won;
    const bool isMinority = !members.isJoint() && 2 * std::ranges::count_if(members.voters, isHere) < std::ssize(members.voters);
    shape.hasMajority = quorumState(members, isRunning) == QuorumState::Won;
    shape.label = (shape.hasMajority ? SidesTr::tr("majority, %1")
                       : isMajority  ? SidesTr::tr("%1, but too few can vote")
                       : isMinority  ? SidesTr::tr("minority, %1")
                                     : SidesTr::tr("no majority, %1"))
                      .arg(count);
}

double overlap(const QRectF& a, const QRectF& b)
{
    const QRectF both = a.intersected(b);
    return both.width() * both.height();
}

} // namespace

std::vector<Side> sidesOf(const ClusterState& state)
{
    if (state.faults.empty())
        return {};
    std::vector<Side> sides{Side(state.nodes.size())};
    std::iota(sides.front().begin(), sides.front().end(), 0);
    bool hasCuts = false;
    for (const ActiveFault& active : state.faults) {
        if (const auto* partition = std::get_if<fault::Partition>(&active.fault))
            sides = largestOnly(splitBy(sides, *partition, state));
        hasCuts = hasCuts || std::holds_alternative<fault::Cut>(active.fault);
    }
    if (hasCuts)
        sides = largestOnly(splitByCuts(sides, state));
    return sides.size() > 1 ? sides : std::vector<Side>();
}

std::vector<std::size_t> placesFor(const std::vector<Side>& sides, std::size_t nodes, bool isRing)
{
    std::vector<std::size_t> best(nodes);
    std::iota(best.begin(), best.end(), 0);
    if (std::ranges::all_of(sides, [&](const Side& side) { return isUnbroken(side, nodes, isRing); }))
        return best;
    // The mean number of its sides puts a bridge between them.
    std::map<double, Side> blocks;
    for (std::size_t i = 0; i < nodes; ++i) {
        double sum = 0;
        double count = 0;
        for (std::size_t k = 0; k < sides.size(); ++k) {
            sum += isOn(sides[k], i) ? static_cast<double>(k) : 0;
            count += isOn(sides[k], i) ? 1 : 0;
        }
        blocks[sum / count].push_back(i);
    }
    std::size_t mostStaying = 0;
    for (std::size_t turn = 0; turn < (isRing ? nodes : 1); ++turn) {
        std::vector<std::size_t> places(nodes);
        std::size_t staying = 0;
        std::size_t next = turn;
        for (const auto& [key, block] : blocks) {
            Side free;
            for (std::size_t k = 0; k < block.size(); ++k)
                free.push_back(next++ % nodes);
            Side moving;
            for (const std::size_t i : block) {
                places[i] = i;
                if (std::erase(free, i) == 0)
                    moving.push_back(i);
            }
            staying += block.size() - moving.size();
            for (std::size_t k = 0; k < moving.size(); ++k)
                places[moving[k]] = free[k];
        }
        if (turn == 0 || staying > mostStaying) {
            mostStaying = staying;
            best = places;
        }
    }
    return best;
}

void addSides(Picture& picture, const ClusterState& state, const std::vector<Side>& sides)
{
    for (const Side& side : sides) {
        SideShape& shape = picture.sides.emplace_back();
        shape.reach = picture.radius * labelGap + 2;
        QList<QPointF> others;
        for (std::size_t i = 0; i < picture.nodes.size(); ++i) {
            (isOn(side, i) ? shape.centers : others).append(picture.nodes[i].center);
            if (isOn(side, i))
                shape.nodes.push_back(picture.nodes[i].id);
        }
        label(shape, side, state);
        const auto box = std::ranges::find_if(picture.boxes, [&](const BoxShape& each) { return std::ranges::is_permutation(each.nodes, shape.nodes); });
        shape.hull = box != picture.boxes.end() ? QPolygonF(box->rect) : hullOf(shape.centers, shape.reach);
        const QPolygonF near = hullOf(shape.centers, shape.reach + picture.radius * 0.8);
        const auto isInside = [&near](QPointF center) { return near.containsPoint(center, Qt::OddEvenFill); };
        if (box == picture.boxes.end() && std::ranges::any_of(others, isInside))
            std::ranges::copy_if(others, std::back_inserter(shape.strangers), isInside);
    }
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
        if (std::ranges::count(side.nodes, lane.from) == 0)
            continue;
        if (std::ranges::count(side.nodes, lane.to) > 0)
            return std::nullopt;
        constexpr double step = 1.0 / 32;
        double share = 3 * step;
        while (side.strangers.isEmpty() && share < 1 - 3 * step && side.hull.containsPoint(lane.at(share), Qt::OddEvenFill))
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

QRectF roomForLabel(const SideShape& side, const Picture& picture, QSizeF size, const std::vector<QRectF>& taken)
{
    const QPointF middle = std::accumulate(side.centers.begin(), side.centers.end(), QPointF()) / static_cast<double>(side.centers.size());
    const QPainterPath own = regionOf(side);
    std::vector<QPointF> places{middle};
    constexpr int around = 48;
    for (int i = 0; i < around; ++i) {
        const QPointF edge = own.pointAtPercent(static_cast<double>(i) / around);
        for (const QPointF aside : {QPointF(), QPointF(0.42, 0), QPointF(-0.42, 0), QPointF(0, 0.45), QPointF(0, -0.45)})
            places.push_back(edge + QPointF(aside.x() * size.width(), aside.y() * size.height()));
    }
    QRectF best;
    double least = size.width() * size.height() * 4; // A label may cover a fifth of its area at most.
    for (const QPointF& place : places) {
        const QRectF room(place - QPointF(size.width(), size.height()) / 2, size);
        double cost = QLineF(place, middle).length();
        for (const QRectF& other : taken)
            cost += 20 * overlap(room, other);
        for (const SideShape& other : picture.sides) {
            if (&other != &side && other.strangers.isEmpty() && other.hull.intersects(room))
                cost += size.width() * size.height();
        }
        if (cost < least && QRectF(QPointF(), picture.size).contains(room)) {
            least = cost;
            best = room;
        }
    }
    return best;
}

bool canCommit(const ClusterState& state, const NodeState& leader, Time now)
{
    const auto passes = [&](const NodeId& from, const NodeId& to) {
        const LinkCondition link = conditionOf(state, from, to, now);
        return !link.cut && !link.held;
    };
    const auto answers = [&](const NodeId& id) -> std::optional<bool> {
        const NodeState* voter = state.node(id);
        return voter == &leader
            || (voter != nullptr && voter->up && !voter->paused && voter->currentTerm <= leader.currentTerm
                && passes(leader.id, id) && passes(id, leader.id));
    };
    return !state.rulesOf(leader.id).isOn(Rule::StrictMajority) || leader.configuration.voters.empty()
        || quorumState(leader.configuration, answers) == QuorumState::Won;
}

} // namespace ui::picture
