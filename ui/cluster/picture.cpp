// SPDX-License-Identifier: MIT
#include "ui/cluster/picture.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/viewpoint.h"
#include "raftcore/consensus/rulebook.h"
#include "raftcore/trace/known.h"
#include "ui/cluster/bundles.h"
#include "ui/cluster/cards.h"
#include "ui/cluster/clients.h"
#include "ui/cluster/frames.h"
#include "ui/cluster/logmarks.h"
#include "ui/cluster/nodenotes.h"
#include "ui/cluster/sides.h"
#include "ui/cluster/smalllog.h"
#include "ui/cluster/traffic.h"
#include "ui/cluster/voteshapes.h"
#include "ui/rules/rulesets.h"
#include "ui/session/standing.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <numbers>
#include <string>

namespace ui::picture {

using namespace raft;
using namespace raft::trace;

namespace {

constexpr std::size_t mostInRows = 12;
constexpr std::size_t mostMeshed = 9;    // beyond it only the leader's links are drawn: the rest would be grey soup

double lengthOf(QPointF v)
{
    return std::hypot(v.x(), v.y());
}

NodeShape shapeOf(const ClusterState& state, const NodeState& node, const Configuration& members, const Look& look)
{
    NodeShape shape;
    shape.id = node.id;
    shape.term = node.currentTerm;
    shape.isDiskKnown = node.disk.id != trace::unknownDisk;
    shape.isTermKnown = !node.currentTerm.isZero() || shape.isDiskKnown;
    shape.role = node.role;
    shape.up = node.up;
    shape.paused = node.paused;
    shape.hasOwnSettings = !node.ownRules.empty() || node.ownTuning;
    shape.voter = members.voters.empty() || node.configurationOr(members).isVoter(node.id);
    shape.isOutline = state.isHearsay(node.id);
    shape.isTakenForLeader = scene::isTakenForLeader(node, state);
    if (node.incoming && node.incoming->total > 0)
        shape.received = std::clamp(static_cast<double>(node.incoming->offset) / static_cast<double>(node.incoming->total), 0.0, 1.0);
    shape.hasRingButton = scene::hasRingButton(state, node);
    if (node.up && node.electionTimer && !state.electionsByHand) {
        const double whole = static_cast<double>((node.electionTimer->deadline - node.electionTimer->setAt).count());
        const double left = static_cast<double>((node.electionTimer->deadline - look.playhead).count());
        shape.timerLeft = whole <= 0 ? 0.0 : std::clamp(left / whole, 0.0, 1.0);
        shape.timerRest = std::max(Duration::zero(), node.electionTimer->deadline - look.playhead);
    }
    return shape;
}

// Between two data centers, their line stands for all links, except those that differ from the others.
void addLinks(Picture& picture, const ClusterState& state, const Look& look)
{
    const bool mesh = look.allLinks && picture.nodes.size() <= mostMeshed && state.viewpoint.isEmpty();
    // In rows the leader's links would run through all the others.
    const bool hasRoom = picture.arrangement == Arrangement::Ring || picture.nodes.size() <= mostInRows;
    const NodeState* hub = state.viewpoint.isEmpty() ? state.leader() : state.node(state.viewpoint);
    const NodeState* leader = look.allLinks && hasRoom ? hub : nullptr;
    const bool isWhole = state.faults.empty();
    using raft::index::LinkState;
    const raft::index::LinkFaults faults(state, look.playhead);
    for (const NodeShape& from : picture.nodes) {
        for (const NodeShape& to : picture.nodes) {
            if (&from == &to)
                continue;
            const bool leads = leader && (from.id == leader->id || to.id == leader->id);
            if (isWhole && !mesh && !leads)
                continue;
            if (const PairShape* pair = pairOf(picture, from.id, to.id); pair && pair->label.isEven)
                continue;
            const raft::index::LinkEffect effect = faults.effectOn(from.id, to.id);
            if (!effect.isTargeted && effect.stoppedBy == nullptr && frameOf(picture, from.id) != frameOf(picture, to.id))
                continue;
            if (!mesh && !leads && !effect.isTargeted)
                continue;
            LinkShape link = linkIn(picture, from, to);
            link.cut = effect.state == LinkState::Blocked;
            link.held = effect.state == LinkState::Held;
            link.impaired = effect.isTargeted && !link.cut && !link.held;
            const raft::index::LinkEffect back = isWhole ? effect : faults.effectOn(to.id, from.id);
            link.isOneWay = link.cut != (back.state == LinkState::Blocked);
            link.isTwoWay = back.state == effect.state && back.isTargeted == effect.isTargeted;
            picture.links.push_back(link);
        }
    }
}

} // namespace

bool Picture::isInView(QPointF point, double reach) const
{
    return point.x() > -reach && point.y() > -reach && point.x() < size.width() + reach && point.y() < size.height() + reach;
}

QPointF LinkShape::at(double s) const
{
    return start * ((1 - s) * (1 - s)) + control * (2 * s * (1 - s)) + end * (s * s);
}

LinkShape LinkShape::centered() const
{
    LinkShape link = *this;
    for (QPointF* point : {&link.start, &link.control, &link.end})
        *point -= aside;
    link.aside = {};
    return link;
}

QPointF LinkShape::middle() const
{
    return at(barrier);
}

double LinkShape::bearing(double s) const
{
    const QPointF d = (control - start) * (1 - s) + (end - control) * s;
    return std::atan2(d.y(), d.x()) * 180.0 / std::numbers::pi;
}

double LinkShape::distanceTo(QPointF point) const
{
    const QPointF way = end - start;
    const double share = QPointF::dotProduct(point - start, way) / std::max(1.0, QPointF::dotProduct(way, way));
    return lengthOf(at(std::clamp(share, 0.0, 1.0)) - point);
}

LinkShape linkBetween(const NodeShape& from, const NodeShape& to)
{
    LinkShape link;
    link.from = from.id;
    link.to = to.id;
    const QPointF way = to.center - from.center;
    const double length = std::max(1.0, lengthOf(way));
    const QPointF along = way / length;
    const QPointF across(-along.y(), along.x()); // to the right of the flight, so that each direction has its lane
    link.aside = across * std::max(2.0, from.radius * 0.16);
    link.start = from.center + along * (from.radius * 1.12) + link.aside;
    link.end = to.center - along * (to.radius * 1.12) + link.aside;
    link.control = (link.start + link.end) / 2;
    return link;
}

// Nodes in boxes stand in rows. A lane bends more for each node that it passes, so that two lanes never hide each other.
LinkShape linkIn(const Picture& picture, const NodeShape& from, const NodeShape& to)
{
    constexpr double bendForEach = 1.6, mostBend = 5; // in radii
    LinkShape link = linkBetween(from, to);
    if (picture.frames.empty())
        return link;
    const QPointF way = to.center - from.center, middle = (from.center + to.center) / 2;
    const double length = std::max(1.0, lengthOf(way));
    const QPointF across = QPointF(-way.y(), way.x()) / length;
    const auto passed = std::ranges::count_if(picture.nodes, [&](const NodeShape& node) {
        const QPointF off = node.center - middle;
        return std::abs(QPointF::dotProduct(off, across)) < node.radius / 2 && lengthOf(off) < length / 2 - node.radius;
    });
    const QPointF inward = picture.middle - middle + QPointF(0.1, 0.2); // never exactly along the lane
    link.control += across * std::copysign(std::min(mostBend, bendForEach * static_cast<double>(passed)) * from.radius, QPointF::dotProduct(inward, across));
    return link;
}

const NodeShape* Picture::node(const NodeId& id) const
{
    const auto found = std::find_if(nodes.begin(), nodes.end(), [&](const NodeShape& n) { return n.id == id; });
    return found == nodes.end() ? nullptr : &*found;
}

QRectF NodeShape::flag() const
{
    return isCampaigning() ? QRectF(center + QPointF(-0.34, -crownReach) * radius, QSizeF(0.8, 0.84) * radius) : QRectF();
}

QRectF Picture::crownOf(const NodeShape& shape) const
{
    if (!shape.up || shape.role != Role::Leader)
        return {};
    const double r = shape.radius;
    return {shape.center.x() - r * 0.42, shape.center.y() - r * 1.58, r * 0.84, r * 0.5};
}

bool Picture::isOnBody(const NodeShape& shape, QPointF point) const
{
    return lengthOf(shape.center - point) <= shape.radius * 1.12 || crownOf(shape).contains(point);
}

// The ring is thin, so the gap inside it and as much room outside it count too. The disc still selects the node.
NodeId Picture::ringButtonAt(QPointF point) const
{
    constexpr double inner = 0.88, outer = 1.26; // in radii
    for (const NodeShape& shape : nodes) {
        const double distance = lengthOf(shape.center - point);
        if (shape.hasRingButton && distance >= shape.radius * inner && distance <= shape.radius * outer)
            return shape.id;
    }
    return {};
}

Subject Picture::subjectAt(QPointF point) const
{
    constexpr double packetReach = 9;
    const double linkReach = 6 + radius * 0.16; // The line between two lanes belongs to them too.
    const PacketShape* nearest = nullptr;
    double best = packetReach;
    for (const PacketShape& packet : packets) {
        const QPointF off = packet.center - point;
        const bool isOnIt = std::abs(off.x()) < packet.size.width() / 2 && std::abs(off.y()) < packet.size.height() / 2;
        const double d = isOnIt ? std::min(lengthOf(off), packetReach - 1) : lengthOf(off);
        if (packet.fate != Fate::Delivered && d < best) {
            best = d;
            nearest = &packet;
        }
    }
    if (nearest)
        return PacketRef{nearest->id};
    for (const BundleShape& bundle : bundles) {
        for (const auto& loss : {bundle.there, bundle.back}) {
            if (loss && lengthOf(bundle.line.pointAt(loss->at) - point) < packetReach)
                return PacketRef{loss->packet};
        }
    }
    for (const NodeShape& n : nodes) {
        if (isOnBody(n, point))
            return NodeRef{n.id};
        for (const Cell& cell : n.log) {
            if (cell.rect.adjusted(-1, -1, 1, 1).contains(point))
                return EntryRef{n.id, cell.index};
        }
        if (n.room.contains(point) && wordsOf(n).contains(point))
            return NodeRef{n.id};
    }
    Subject found;
    best = linkReach;
    const auto tryLane = [&](const LinkShape& lane) {
        if (const double d = lane.distanceTo(point); d < best) {
            best = d;
            found = LinkRef{lane.from, lane.to};
        }
    };
    std::ranges::for_each(links, tryLane);
    std::ranges::for_each(flows, tryLane, &FlowShape::lane);
    return found;
}

QRectF nameOf(const NodeShape& shape, const Picture& picture, double scale)
{
    const QSizeF room(30 * scale, 16 * scale);
    if (shape.side == LabelSide::Left || shape.side == LabelSide::Right) {
        const double across = shape.radius * labelGap + room.width() / 2;
        const QPointF at = shape.center + QPointF(shape.side == LabelSide::Left ? -across : across, 0);
        return {at.x() - room.width() / 2, at.y() - room.height() / 2, room.width(), room.height()};
    }
    QPointF way = picture.arrangement == Arrangement::Ring && picture.frames.empty() ? shape.center - picture.middle : QPointF(0, 1);
    way /= std::max(1e-6, lengthOf(way));
    const bool isCrowned = ((shape.up && shape.role == Role::Leader) || shape.isCampaigning()) && way.y() < -0.5; // the crown or the flag stands where the name would
    const QPointF at = shape.center + way * (shape.radius * (isCrowned ? crownReach : labelGap) + 10 * scale);
    return {at.x() - room.width() / 2, at.y() - room.height() / 2, room.width(), room.height()};
}

namespace {

QPointF onTheWay(const Look& look, const NodeId& id, QPointF to)
{
    const auto from = std::find_if(look.before.begin(), look.before.end(), [&id](const auto& place) { return place.first == id; });
    return from == look.before.end() ? to : from->second * (1 - look.way) + to * look.way;
}

void addNodes(Picture& picture, const ClusterState& state, const Look& look)
{
    const Configuration* known = state.members();
    const Configuration members = known ? *known : Configuration();
    picture.nodes.reserve(state.nodes.size());
    for (const NodeState& node : state.nodes) {
        NodeShape shape = shapeOf(state, node, members, look);
        shape.isImpaired = shape.up && !shape.paused && std::any_of(state.faults.begin(), state.faults.end(), [&](const auto& active) {
            return trace::targetOf(active.fault) == shape.id && !std::holds_alternative<trace::fault::HoldTimer>(active.fault);
        });
        shape.lacksMajority = look.faults && shape.up && shape.role == Role::Leader && !raft::index::canCommit(state, node);
        shape.words = scene::labelOf(node, state, {look.roles, shape.lacksMajority, scene::shortestAgeOf(look)});
        picture.nodes.push_back(std::move(shape));
    }
}

// The nodes leave a band at the top free, unless the user has chosen their places or the view.
Placement placeNodes(const ClusterState& own, const Look& look, double band)
{
    const ClusterState& state = look.model ? *look.model : own;
    const Arrangement arrangement = look.layout.arrangement;
    const QPointF down(0, look.layout.camera.isFit() && arrangement != Arrangement::Free ? std::max(band, look.leastBand) : 0);
    Placement placement = place(state, look.layout, look.size - QSizeF(0, down.y()), look.scale, look.hasRows);
    for (QPointF& center : placement.centers)
        center += down;
    for (QRectF& box : placement.boxes)
        box.translate(down);
    placement.middle += down;
    if (!state.faults.empty() && placement.boxes.empty() && arrangement != Arrangement::Free) {
        const Placement usual = placement;
        placement.shifts.resize(state.nodes.size());
        for (std::size_t i = 0; const std::size_t at : orderOf(state, arrangement)) {
            placement.centers[i] = usual.centers[at];
            placement.shifts[i] = usual.shiftOf(at);
            placement.sides[i++] = usual.sides[at];
        }
    }
    return placement;
}

void addFocusLink(Picture& picture, const ClusterState& state, const scene::Scene& scene)
{
    const bool isOfPacket = scene.focus.packet.has_value();
    if (!isOfPacket && !scene.strip)
        return;
    const NodeShape* from = picture.node(isOfPacket ? scene.focus.from : scene.strip->request.from);
    const NodeShape* to = picture.node(isOfPacket ? scene.focus.to : scene.strip->request.to);
    if (from && to && from != to && !state.isCut(from->id, to->id))
        picture.focusLink = FocusLink{linkIn(picture, *from, *to), from->term};
}

void putNodes(Picture& picture, const Placement& placement, const Look& look)
{
    picture.labelled = placement.labelled;
    picture.radius = placement.radius;
    picture.middle = placement.middle;
    picture.roles = placement.roles;
    picture.contents = placement.contents;
    picture.typeScale = placement.scale;
    for (std::size_t i = 0; i < picture.nodes.size(); ++i) {
        NodeShape& shape = picture.nodes[i];
        shape.center = placement.centers[i];
        shape.radius = placement.radius;
        shape.side = placement.sides[i];
        shape.room = placement.labelled ? wordsAt(placement, i) : nameOf(shape, picture, look.scale);
        shape.label = shape.room;
        if (placement.labelled)
            shape.label.setHeight(placement.labelHeight);
    }
    outlineFrames(picture, placement.boxes);
    outlineSides(picture);
}

void addLogs(Picture& picture, const ClusterState& state, const Letters& letters, const Look& look)
{
    const Index violated = scene::violatedIndexOf(state);
    for (std::size_t i = 0; i < state.nodes.size(); ++i) {
        NodeShape& shape = picture.nodes[i];
        if (letters.cells == 0 || !picture.isInView(shape.center, shape.radius + letters.labelWidth * 1.5))
            continue;
        addLog(shape, state.nodes[i], letters, violated);
        for (Cell& cell : shape.log) {
            cell.inferred = look.infersCommits && isCommitInferred(state.nodes[i], cell.index);
            cell.committed = cell.committed && !cell.inferred;
        }
        addLogNews(shape, look.news, letters);
    }
}

} // namespace

std::vector<std::size_t> orderOf(const ClusterState& state, Arrangement arrangement)
{
    if (arrangement != Arrangement::Ring || state.dataCenters.isEmpty())
        return placesFor(sidesOf(state), state.nodes.size(), arrangement == Arrangement::Ring);
    const std::vector<DataCenter> frames = scene::framesOf(state);
    std::vector<std::size_t> order;
    for (const NodeState& node : state.nodes)
        order.push_back(static_cast<std::size_t>(std::ranges::find_if(frames, [&](const DataCenter& frame) { return frame.has(node.id); }) - frames.begin()));
    return order;
}

scene::Scene sceneOf(const ClusterState& state, const Look& look)
{
    constexpr std::size_t mostNamed = 2; // A long list would fill the picture, and the panel Rules has it.
    scene::Viewing viewing = look;
    viewing.client = look.client && look.show.clients;
    if (look.namesRulesOff)
        viewing.rulesOff = rules::deviations(rulesets::neededRulesOff(state), mostNamed);
    QStringList remarks = look.wordedBadges ? *look.wordedBadges : look.badges ? rulesets::badges(state) : QStringList();
    if (std::ranges::any_of(state.nodes, [](const NodeState& node) { return node.disk.id == trace::unknownDisk; }))
        remarks << QCoreApplication::translate("ui::ClusterPainter", "Timers and disks are unknown");
    viewing.remark = remarks.join(u'\n').toStdString();
    return scene::sceneOf(state, viewing);
}

Picture build(const ClusterState& state, const Look& look)
{
    const scene::Scene scene = sceneOf(state, look);
    Picture picture;
    picture.size = look.size;
    picture.viewpoint = state.viewpoint;
    picture.arrangement = look.layout.arrangement;
    if (const NodeState* leader = state.leader(); leader && leader->transfer && leader->transfer->isUnderWay())
        picture.transfer = TransferMark{leader->id, leader->transfer->to, leader->transfer->what == TransferChanged::What::TimeoutNow};
    addNodes(picture, state, look);
    for (const scene::Notice& notice : scene.notices)
        picture.notices.push_back({notice.kind, notice.words});
    addFrames(picture, scene);
    addSides(picture, scene);
    addRequests(picture, state, scene, look);

    Placement placement = placeNodes(state, look, 0);
    picture.cardScale = placement.scale;
    putNodes(picture, placement, look);
    Cards cards(picture, look);
    while (!cards.place(picture)) {
        placement = placeNodes(state, look, cards.band());
        putNodes(picture, placement, look);
    }
    cards.putInto(picture);
    picture.band = cards.band();
    if (look.way < 1) { // The cards already stand where they will stay.
        for (std::size_t i = 0; i < state.nodes.size(); ++i)
            placement.centers[i] = onTheWay(look, state.nodes[i].id, placement.centers[i]);
        placement.radius = look.radiusBefore * (1 - look.way) + placement.radius * look.way;
        putNodes(picture, placement, look);
    }

    addLogs(picture, state, placement, look);
    addVotes(picture, scene);
    placeWhyLink(picture, look.whyLink);
    addNodeNotes(picture, scene);
    addLinks(picture, state, look);
    dropBundledLinks(picture, look);
    addFocusLink(picture, state, scene);
    addWalls(picture);
    addTraffic(picture, state, scene, look);
    dropArrivedVotes(picture);
    addArrows(picture);
    return picture;
}

} // namespace ui::picture
