// SPDX-License-Identifier: MIT
#include "ui/cluster/traffic.h"

#include "raftcore/analysis/narration/viewpoint.h"
#include "ui/cluster/bundles.h"
#include "ui/cluster/frames.h"
#include "ui/cluster/logmarks.h"
#include "ui/cluster/sides.h"

#include <algorithm>
#include <map>
#include <unordered_map>
#include <utility>

namespace ui::picture {

using namespace raft;
using namespace raft::trace;

namespace {

bool isOfElection(MessageKind kind)
{
    using enum MessageKind;
    return kind == RequestVote || kind == VoteAccepted || kind == VoteRejected || kind == PreVote || kind == PreVoteAccepted || kind == PreVoteRejected
        || kind == TimeoutNow;
}

bool isShown(const Show& show, MessageKind kind, bool faint)
{
    if (faint)
        return show.heartbeats;
    switch (kind) {
    case MessageKind::RequestVote:
    case MessageKind::VoteAccepted:
    case MessageKind::VoteRejected:
    case MessageKind::PreVote:
    case MessageKind::PreVoteAccepted:
    case MessageKind::PreVoteRejected:
    case MessageKind::TimeoutNow: return show.elections;
    case MessageKind::Heartbeat: return show.heartbeats;
    case MessageKind::AppendEntries:
    case MessageKind::EntriesAccepted:
    case MessageKind::EntriesRejected: return show.replication;
    case MessageKind::InstallSnapshot:
    case MessageKind::SnapshotReceived: return show.snapshots;
    case MessageKind::Forward:
    case MessageKind::ForwardResult: return show.clients;
    }
    return true;
}

// Where along its lane a packet is at the playhead.
double shareOfWay(const PacketState& packet, Time at)
{
    if (!packet.due) // not decided yet: it has just left
        return 0.04;
    const double whole = static_cast<double>((*packet.due - packet.sentAt).count());
    const double gone = static_cast<double>((at - packet.sentAt).count());
    return whole <= 0 ? 1.0 : std::clamp(gone / whole, 0.0, 1.0);
}

PacketShape packetOf(const PacketState& packet)
{
    PacketShape shape;
    shape.id = packet.id;
    shape.from = packet.from;
    shape.to = packet.to;
    shape.isCopy = packet.isCopy;
    if (packet.msg) {
        shape.kind = kindOf(*packet.msg);
        shape.term = termOf(*packet.msg);
        shape.faint = scene::isRoutine(*packet.msg);
    }
    return shape;
}

// The lanes between all nodes, each made when the first packet needs it.
class Lanes {
public:
    explicit Lanes(const Picture& picture) : m_picture(picture)
    {
        for (std::size_t i = 0; i < picture.nodes.size(); ++i)
            m_places.emplace(picture.nodes[i].id, i);
    }

    // Number of the lane; none where one of the two is not in the picture.
    std::optional<std::size_t> find(const NodeId& from, const NodeId& to) const
    {
        const auto a = placeOf(from), b = placeOf(to);
        return a && b && *a != *b ? std::optional(*a * m_picture.nodes.size() + *b) : std::nullopt;
    }
    const LinkShape& at(std::size_t number)
    {
        const auto [lane, isNew] = m_lanes.try_emplace(number);
        if (isNew)
            lane->second = linkIn(m_picture, m_picture.nodes[number / m_picture.nodes.size()], m_picture.nodes[number % m_picture.nodes.size()]);
        return lane->second;
    }
    // Where the wall or the gate of a link stands.
    double barrierOn(std::size_t number)
    {
        const LinkShape& lane = at(number);
        const auto drawn = std::find_if(m_picture.links.begin(), m_picture.links.end(),
                                        [&lane](const LinkShape& link) { return link.from == lane.from && link.to == lane.to; });
        return drawn != m_picture.links.end() ? drawn->barrier : borderOn(lane, m_picture).value_or(0.5);
    }

private:
    std::optional<std::size_t> placeOf(const NodeId& id) const
    {
        const auto found = m_places.find(id);
        return found != m_places.end() ? std::optional(found->second) : std::nullopt;
    }

    const Picture& m_picture;
    std::unordered_map<NodeId, std::size_t> m_places;
    std::unordered_map<std::size_t, LinkShape> m_lanes; // of 2,500 in a large cluster, about a hundred are used
};

constexpr std::size_t mostToldApart = 3; // so few on one link are no flow

// Packets of one kind on one directed link.
struct Kind {
    std::size_t lane = 0;
    MessageKind kind = MessageKind::Heartbeat;
    bool faint = false;
    friend bool operator==(const Kind&, const Kind&) = default;
};
struct HashOfKind {
    std::size_t operator()(const Kind& k) const { return k.lane * 64 + static_cast<std::size_t>(k.kind) * 2 + (k.faint ? 1 : 0); }
};

class Traffic {
public:
    Traffic(Picture& picture, const ClusterState& state, const scene::Scene& scene, const Look& look) : m_picture(picture), m_state(state), m_scene(scene), m_look(look), m_lanes(picture) {}

    void add()
    {
        m_isFast = fliesTooFast();
        const bool areMany = m_state.inFlight.size() > mostSingle;
        const bool isStep = m_look.frame <= Duration::zero();
        m_isBundled = !m_picture.pairs.empty() && !isStep && (m_isFast || areMany || isCrowded(m_state, m_look));
        m_isFast = m_isFast || m_isBundled; // Single packets would bury a data center from the inside as well.
        if (m_isFast || areMany)
            addFlows();
        m_picture.packets.reserve(m_state.inFlight.size());
        m_isLarge = hasRoomForLarge();
        m_state.viewpoint.isEmpty() ? addEnded() : addArrivals();
        addFlying();
    }

private:
    bool hasRoomForLarge() const
    {
        constexpr double smallestNode = 15; // Beside smaller ones, messages would look like nodes.
        const auto isLarge = [](const auto& each) {
            return each.second.where == PacketPlace::Link && each.second.msg && !scene::isRoutine(*each.second.msg);
        };
        return m_look.isSlow && !m_picture.isBusy() && m_picture.radius >= smallestNode && m_picture.nodes.size() <= scene::maxNodesWithLargeMessages
            && std::cmp_less_equal(std::ranges::count_if(m_state.inFlight, isLarge), scene::maxLargeMessages);
    }

    bool isRecent(const EndedPacket& ended) const
    {
        const Duration since = m_look.playhead - ended.endedAt;
        return since < m_look.fade && since >= Duration::zero();
    }

    // Whether the usual packet is seen in a few frames only.
    bool fliesTooFast() const
    {
        if (m_look.frame <= Duration::zero())
            return false;
        constexpr int followed = 5;
        Duration sum{};
        std::int64_t count = 0;
        const auto look = [&](const PacketState& packet) {
            if (packet.due) {
                sum += *packet.due - packet.sentAt;
                ++count;
            }
        };
        for (const EndedPacket& ended : m_state.ended) {
            if (isRecent(ended))
                look(ended.packet);
        }
        for (const auto& [id, packet] : m_state.inFlight)
            look(packet);
        return count > 0 && sum < m_look.frame * followed * count;
    }

    std::optional<Kind> kindOfFlow(const PacketState& packet, const PacketShape& shape) const
    {
        const auto lane = m_lanes.find(packet.from, packet.to);
        if (!lane || !isShown(m_look.show, shape.kind, shape.faint))
            return std::nullopt;
        return Kind{*lane, shape.kind, shape.faint};
    }

    FlowShape* flowOf(const PacketState& packet)
    {
        const PacketShape shape = packetOf(packet);
        const auto kind = kindOfFlow(packet, shape);
        if (!kind)
            return nullptr;
        FlowShape& flow = m_flows[*kind];
        flow.kind = kind->kind;
        flow.faint = kind->faint;
        flow.term = std::max(flow.term, shape.term);
        ++flow.count;
        return &flow;
    }

    void addFlows()
    {
        for (const EndedPacket& ended : m_state.ended) {
            // While one can follow them, what has arrived is no traffic any more.
            if (!isRecent(ended) || (!m_isFast && !ended.lost))
                continue;
            if (FlowShape* flow = flowOf(ended.packet); flow && ended.lost) {
                ++flow->lost;
                m_lastLosses[*m_lanes.find(ended.packet.from, ended.packet.to)] = &ended;
            }
        }
        for (const auto& [id, packet] : m_state.inFlight) {
            if (packet.where != PacketPlace::Link)
                continue; // it waits, and is shown where
            if (FlowShape* flow = flowOf(packet))
                ++flow->underway;
        }
        if (!m_isFast)
            std::erase_if(m_flows, [](const auto& flow) { return flow.second.count <= mostToldApart; });
        m_picture.flowSpan = m_isFast ? m_look.fade : Duration::zero();
        std::map<std::size_t, std::vector<FlowShape*>> byLane; // in order: a frame is the same each time it is drawn
        for (auto& [kind, flow] : m_flows)
            byLane[kind.lane].push_back(&flow);
        for (auto& [number, flows] : byLane) {
            const RibbonShape ribbon = ribbonOf(number, flows);
            const NodeId &from = ribbon.lane.from, &to = ribbon.lane.to;
            if (m_isBundled && pairOf(m_picture, from, to) && !isInFocus(m_picture, m_look, from, to)) {
                const auto loss = m_lastLosses.find(number);
                addToBundle(m_picture, ribbon, loss != m_lastLosses.end() ? loss->second : nullptr);
                // A single link in focus also stays in its bundle, or the cross that is pointed at would go.
                if (!isLinkInFocus(from, to))
                    continue;
            }
            std::sort(flows.begin(), flows.end(), [](const FlowShape* a, const FlowShape* b) { return std::pair(a->kind, a->faint) < std::pair(b->kind, b->faint); });
            for (FlowShape* flow : flows) {
                flow->lane = m_lanes.at(number);
                flow->from = flow->lane.from;
                flow->to = flow->lane.to;
                m_picture.flows.push_back(*flow);
            }
            m_picture.ribbons.push_back(ribbon);
        }
    }

    LinkShape inSight(LinkShape lane) const
    {
        if (m_state.viewpoint.isEmpty())
            return lane;
        const bool leaves = lane.from == m_state.viewpoint;
        (leaves ? lane.end : lane.start) = lane.at(leaves ? scene::sight : 1 - scene::sight);
        lane.control = (lane.start + lane.end) / 2;
        return lane;
    }

    RibbonShape ribbonOf(std::size_t lane, const std::vector<FlowShape*>& flows)
    {
        RibbonShape ribbon;
        ribbon.lane = inSight(m_lanes.at(lane));
        for (const FlowShape* flow : flows) {
            ribbon.term = std::max(ribbon.term, flow->term);
            ribbon.faint = ribbon.faint && flow->faint;
            ribbon.passing += flow->count - flow->lost;
        }
        const auto loss = m_lastLosses.find(lane);
        if (loss != m_lastLosses.end())
            ribbon.lostAt = shareAtEnd(*loss->second, lane);
        // What arrived a moment ago, or is still on its way, does not make such a link look open.
        if (!m_state.faults.empty() && m_state.isCut(ribbon.lane.from, ribbon.lane.to)) {
            ribbon.passing = 0;
            ribbon.lostAt = m_lanes.barrierOn(lane);
        } else if (ribbon.lostAt && !m_picture.nodes[lane % m_picture.nodes.size()].up) {
            ribbon.passing = 0;
        }
        return ribbon;
    }

    // A quick test for the usual case in fast traffic, where every packet on a link is in a flow or is not shown.
    bool isSurelyInFlow(const PacketState& packet) const { return m_isFast && packet.where == PacketPlace::Link && !isApart(packet); }

    // In a flow already, and not wanted by itself.
    bool isInFlow(const PacketState& packet, const PacketShape& shape) const
    {
        if (m_flows.empty() || packet.where != PacketPlace::Link)
            return false;
        const auto kind = kindOfFlow(packet, shape);
        return kind && m_flows.contains(*kind) && !isApart(packet);
    }

    bool isLinkInFocus(const NodeId& from, const NodeId& to) const { return m_scene.focus.hasLink() && m_scene.focus.covers(from, to); }

    // A link in focus shows the packets that are on it, so that they can be picked from its ribbon. Beside bundles, so does
    // all else that is in focus, and an election is never hidden.
    bool isApart(const PacketState& packet) const
    {
        if (std::ranges::contains(m_look.apart, packet.id))
            return true;
        const bool isWanted = isLinkInFocus(packet.from, packet.to)
            || (m_isBundled && ((packet.msg && isOfElection(kindOf(*packet.msg))) || isInFocus(m_picture, m_look, packet.from, packet.to)));
        return isWanted && m_state.inFlight.contains(packet.id);
    }

    void put(PacketShape& shape, const PacketState& packet, std::size_t number, double share)
    {
        if (m_scene.describesPacket && m_scene.focus.packet == packet.id)
            shape.msg = packet.msg;
        const LinkShape& lane = m_lanes.at(number);
        shape.center = lane.at(share);
        shape.bearing = lane.bearing(share);
        if (const auto name = m_scene.packetNames.find(packet.id); name != m_scene.packetNames.end())
            shape.name = name->second;
        // In a still, a message that has arrived is over, and its entries are in the log.
        const bool isArriving = shape.fate == Fate::Delivered && m_look.frame > Duration::zero();
        const bool isLarge = m_isLarge && !shape.faint && !m_scene.focus.leavesPlain(packet.from, packet.to);
        if (isLarge && packet.msg && (shape.fate == Fate::InFlight || isArriving)) {
            constexpr double usualNode = 40; // Messages shrink with smaller nodes.
            enlarge(shape, scene::cargoOf(*packet.msg), m_picture.typeScale * std::clamp(std::round(m_picture.radius / usualNode * 10) / 10, 0.8, 1.0));
        }
        if (isLarge && shape.fate == Fate::InFlight && shape.fade == 1)
            shape.flown = QLineF(lane.start, shape.center).length();
        if (isArriving && !shape.size.isEmpty()) {
            // A large one would hide its node, so it lands or fades in half the time.
            shape.fade = 2 * shape.fade - 1;
            if (shape.fade <= 0 || addLanding(m_picture.nodes[number % m_picture.nodes.size()], shape, 1 - shape.fade))
                return;
        }
        m_picture.packets.push_back(std::move(shape));
    }

    void addEnded()
    {
        for (const EndedPacket& ended : m_state.ended) {
            const auto lane = isRecent(ended) && !isSurelyInFlow(ended.packet) ? m_lanes.find(ended.packet.from, ended.packet.to) : std::nullopt;
            if (!lane)
                continue;
            PacketShape shape = packetOf(ended.packet);
            if (!isShown(m_look.show, shape.kind, shape.faint) || (!ended.lost && shape.faint) || isInFlow(ended.packet, shape))
                continue;
            const Duration since = m_look.playhead - ended.endedAt;
            shape.fate = ended.lost ? Fate::Lost : Fate::Delivered;
            shape.fade = 1.0 - static_cast<double>(since.count()) / static_cast<double>(std::max<std::int64_t>(1, m_look.fade.count()));
            put(shape, ended.packet, *lane, shareAtEnd(ended, *lane));
        }
    }

    // A node sees a packet only once it is there. The latest on each link glides the last part of its way, and fades.
    void addArrivals()
    {
        std::map<std::size_t, const EndedPacket*> latest;
        for (const EndedPacket& ended : m_state.ended) {
            const PacketShape shape = packetOf(ended.packet);
            const auto lane = m_lanes.find(shape.from, shape.to);
            if (lane && isRecent(ended) && isShown(m_look.show, shape.kind, shape.faint) && !isInFlow(ended.packet, shape)
                && (!shape.faint || !latest.contains(*lane) || packetOf(latest[*lane]->packet).faint))
                latest[*lane] = &ended;
        }
        for (const auto& [lane, ended] : latest) {
            const double age = std::chrono::duration<double>(m_look.playhead - ended->endedAt) / m_look.fade;
            PacketShape shape = packetOf(ended->packet);
            shape.fade = 1 - age * age;
            put(shape, ended->packet, lane, scene::firstSeenAt + (1 - scene::firstSeenAt) * age);
        }
    }

    // A packet dies where it was: at a wall in the middle of a cut link, else where it had come to.
    double shareAtEnd(const EndedPacket& ended, std::size_t lane)
    {
        if (ended.lost == LossCause::Cut)
            return m_lanes.barrierOn(lane);
        if (ended.lost == LossCause::ReceiverDown || ended.lost == LossCause::InboxFull)
            return 0.96;
        if (ended.lost && !ended.packet.due)
            return 0.3;
        return ended.lost ? shareOfWay(ended.packet, ended.endedAt) : 1.0;
    }

    void addFlying()
    {
        const bool isBusy = m_picture.isBusy();
        const std::size_t mostQueued = isBusy ? 1 : 8;
        std::map<std::pair<NodeId, NodeId>, std::size_t> queued; // by sender and receiver
        std::size_t waiting = 0;
        for (const auto& [id, packet] : m_state.inFlight) {
            if (isSurelyInFlow(packet))
                continue;
            const auto lane = m_lanes.find(packet.from, packet.to);
            PacketShape shape = packetOf(packet);
            if (!lane || !isShown(m_look.show, shape.kind, shape.faint) || isInFlow(packet, shape))
                continue;
            // A long queue would bury its node, so its first packets stand for all, until its link is in focus.
            // In busy traffic, an inbox is one queue for all senders.
            const NodeId sender = isBusy && packet.where == PacketPlace::Inbox ? NodeId() : packet.from;
            if (packet.where != PacketPlace::Link && ++queued[{sender, packet.to}] > mostQueued && !isApart(packet))
                continue;
            double share = shareOfWay(packet, m_look.playhead);
            if (packet.where == PacketPlace::Gate) {
                shape.fate = Fate::Held;
                share = m_lanes.barrierOn(*lane) - 0.03 * static_cast<double>(1 + waiting++ % 8); // they queue up before the gate
            } else if (packet.where == PacketPlace::Inbox) {
                shape.fate = Fate::InInbox;
                share = 1.0 - 0.02 * static_cast<double>(waiting++ % 8);
            }
            if (packet.from == m_state.viewpoint)
                shape.fade = std::min(1.0, 2 * (1 - share / scene::sight));
            if (shape.fade > 0)
                put(shape, packet, *lane, share);
        }
    }

    Picture& m_picture;
    const ClusterState& m_state;
    const scene::Scene& m_scene;
    const Look& m_look;
    Lanes m_lanes;
    std::unordered_map<Kind, FlowShape, HashOfKind> m_flows;
    std::unordered_map<std::size_t, const EndedPacket*> m_lastLosses; // by lane
    bool m_isFast = false;    // Every packet on a link counts toward a flow.
    bool m_isBundled = false; // The flows between two data centers become one ribbon.
    bool m_isLarge = false;
};

} // namespace

void enlarge(PacketShape& packet, const scene::Cargo& cargo, double scale)
{
    constexpr double usual = 24, rim = 5, gap = 2, digit = 7;
    packet.size = QSizeF(usual, usual) * scale;
    if (cargo.entries.empty())
        return;
    packet.moreCargo = cargo.more;
    const double counter = cargo.more > 0 ? digit * static_cast<double>(std::to_string(cargo.more).size() + 1) + gap : 0;
    const double cells = static_cast<double>(cargo.entries.size()) * (largeCell + gap) - gap;
    packet.size = QSizeF(cells + counter + 2 * rim, largeCell + 2 * rim) * scale;
    QRectF rect(rim * scale - packet.size.width() / 2, -largeCell * scale / 2, largeCell * scale, largeCell * scale);
    for (const scene::CarriedEntry& entry : cargo.entries) {
        packet.cargo.push_back({entry.index, entry.term, entry.isCommitted, true, rect, nullptr, false, true});
        rect.translate((largeCell + gap) * scale, 0);
    }
}

void addTraffic(Picture& picture, const ClusterState& state, const scene::Scene& scene, const Look& look)
{
    Traffic(picture, state, scene, look).add();
}

} // namespace ui::picture
