// SPDX-License-Identifier: MIT
// What the things in the picture are, in words: for tool tips, F1 and screen readers.
#include "raftcore/analysis/index/linkeffect.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/clusterview.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/cluster/frames.h"
#include "ui/cluster/voteshapes.h"
#include "ui/rules/rulesets.h"
#include "ui/session/standing.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <algorithm>

namespace ui {

using namespace raft::trace;

QString ClusterView::explain(const Subject& subject) const
{
    return std::visit(raft::Overloaded{
                          [](const std::monostate&) { return QString(); },
                          [this](const NodeRef& r) { return describeNode(r.node); },
                          [this](const EntryRef& r) { return explainEntry(r); },
                          [this](const PacketRef& r) { return explainPacket(r.packet); },
                          [this](const LinkRef& r) { return explainLink(r); },
                          [](const EventRef&) { return QString(); },
                          [](const FaultRef&) { return QString(); },
                      },
                      subject);
}

// A box's title also lists its delays, because the picture may have no room for those of many data centers.
QString ClusterView::explainFrame(QPointF point) const
{
    if (const picture::PairShape* pair = picture::pairAt(m_picture, point))
        return pair->label.about;
    const picture::FrameShape* frame = picture::frameAt(m_picture, point);
    if (!frame || !frame->room.contains(point))
        return {};
    QStringList lines{scene::aboutFrame(frame->label)};
    for (const picture::PairShape& pair : m_picture.pairs) {
        if (&m_picture.frames[pair.label.one] == frame || &m_picture.frames[pair.label.other] == frame)
            lines << pair.label.about;
    }
    return lines.join(u'\n');
}

QString ClusterView::explainMark(QPointF point) const
{
    if (QString words = explainFrame(point); !words.isEmpty())
        return words;
    if (m_picture.client.contains(point))
        return tr("The latest requests of the clients, and their replies.");
    for (const picture::NodeShape& node : m_picture.nodes) {
        for (std::size_t i = 0; i < node.overwritten.size(); ++i) {
            if (!node.overwritten[i].rect.contains(point))
                continue;
            const scene::LogNews news = lookAt(size(), m_themes.theme()).news;
            if (const auto found = news.overwrites.find(node.id); found != news.overwrites.end() && i < found->second.entries.size())
                return scene::aboutOverwritten(found->second.entries[i].first, *found->second.entries[i].second);
        }
        for (const picture::Stretch& stretch : node.stretches) {
            if (stretch.rect.contains(point)) {
                return (stretch.isSnapshot ? tr("A snapshot covers the entries from index %1 to %2.") : tr("The entries from index %1 to %2 have no room here. Logs shows them."))
                    .arg(text::of(stretch.first), text::of(stretch.last));
            }
        }
        if (node.timerLeft && std::abs(QLineF(node.center, point).length() - node.radius * 1.06) < node.radius * 0.1)
            return scene::aboutTimer();
    }
    return m_picture.ringButtonAt(point).isEmpty() ? picture::aboutVoteAt(m_picture, point) : scene::aboutRingButton();
}

QString ClusterView::describeNode(const raft::NodeId& id) const
{
    const NodeState* node = m_session.shownState().node(id);
    if (!node)
        return {};
    if (m_session.shownState().isHearsay(id))
        return scene::aboutHearsay(*node, m_session.shownState());
    const QString name = text::of(id);
    const Header& header = m_session.header();
    if (!node->up && !header.knows(Known::Disks))
        return tr("%1 is down. What its disk holds is unknown.").arg(name);
    if (!node->up)
        return tr("%1 is down. Its disk holds term %2 and the log up to index %3.")
            .arg(name, text::of(node->disk.durable.term), text::of(node->disk.durable.lastIndex));
    QStringList lines;
    if (node->currentTerm.isZero() && !header.knows(Known::Disks))
        lines << tr("%1 has not revealed its term yet.").arg(name);
    else
        lines << tr("%1, %2 in term %3").arg(name, Narrator::role(node->role), text::of(node->currentTerm));
    if (const raft::Configuration* members = m_session.shownState().members(); members && !members->voters.empty()) {
        if (!members->isMember(id))
            lines << tr("It is not a member of the cluster.");
        else if (node->hasLostDisk())
            lines << tr("It lost its disk and cannot vote until a leader readmits it.");
        else if (node->role == raft::Role::Learner)
            lines << tr("A learner receives the log but does not vote.");
    }
    if (node->transfer && node->transfer->isUnderWay())
        lines << tr("It is transferring leadership to %1 and accepts no new entries in the meantime.").arg(text::of(node->transfer->to));
    else if (const QString key = m_actions.shortcutText(QStringLiteral("node.transfer")); node->up && node->role == raft::Role::Leader && m_session.hasCluster()
             && m_session.unsupported(raft::cluster::command::Transfer{}).isEmpty())
        lines << (key.isEmpty() ? tr("To transfer leadership, drag the crown onto another node.")
                                : tr("To transfer leadership, drag the crown onto another node, or select that node and press %1.").arg(key));
    if (node->incoming && node->incoming->total > 0)
        lines << tr("It is receiving a snapshot from %1: %2 of %3.").arg(text::of(node->incoming->peer), text::bytes(node->incoming->offset), text::bytes(node->incoming->total));
    if (const QString own = rulesets::ownSettings(*node); !own.isEmpty())
        lines << tr("Differs from the cluster: %1.").arg(own);
    for (const auto& active : m_session.shownState().faults) {
        if (raft::trace::targetOf(active.fault) == id && !std::holds_alternative<raft::trace::fault::Pause>(active.fault))
            lines << QStringLiteral("⚠ ") + Narrator::fault(active.fault);
    }
    const bool isWithheld = std::ranges::any_of(m_picture.sides, [](const picture::SideShape& side) { return !side.hasMajority; });
    for (const Side& side : isWithheld ? std::vector<Side>() : sidesOf(m_session.shownState())) {
        std::vector<raft::NodeId> nodes;
        for (const std::size_t i : side)
            nodes.push_back(m_session.shownState().nodes[i].id);
        if (std::ranges::contains(nodes, id))
            lines << tr("Its side of the partition: %1 (%2).").arg(text::nodesInShort(nodes), standingOf(side, m_session.shownState()).label);
    }
    if (node->paused)
        lines << tr("It is paused. Packets wait in its inbox.");
    if (node->role == raft::Role::Follower && node->leader)
        lines << tr("It follows %1.").arg(text::of(*node->leader));
    const auto isItsVote = [node](const picture::VoteShape& vote) { // Its arrow says more, below.
        return vote.arrow.voter == node->id && vote.arrow.candidate == node->votedFor && vote.arrow.term == node->currentTerm && !vote.arrow.isPre;
    };
    if (node->votedFor && std::ranges::none_of(m_picture.votes, isItsVote))
        lines << tr("It voted for %1 in this term.").arg(text::of(*node->votedFor));
    else if (!node->votedFor && header.knows(Known::Votes))
        lines << tr("It has not voted in this term.");
    for (const picture::SeatsShape& shape : m_picture.seats) {
        if (shape.seats.candidate == id)
            lines << scene::about(shape.seats);
    }
    for (const picture::VoteShape& vote : m_picture.votes) {
        if (vote.arrow.voter == id)
            lines << scene::about(vote.arrow);
    }
    if (header.knows(Known::Disks)) {
        lines << tr("Last index %1, durable up to %2, commit index %3.")
                     .arg(text::of(node->log.lastIndex()), text::of(node->durableIndex), text::of(node->commitIndex));
    } else if (header.knows(Known::Logs) && header.knows(Known::Commits)) {
        lines << tr("Last known index %1, last known commit index %2.").arg(text::of(node->log.lastIndex()), text::of(node->commitIndex));
    }
    if (!header.knows(Known::Timers))
        lines << tr("Its timers are unknown.");
    if (scene::hasRingButton(m_session.shownState(), *node))
        lines << scene::aboutRingButton();
    if (node->electionTimer && !m_session.shownState().electionsByHand) {
        lines << tr("Its election timer expires in %1.")
                     .arg(text::duration(std::max(raft::Duration::zero(), node->electionTimer->deadline - m_session.playhead())));
    }
    return lines.join(QLatin1Char('\n'));
}

QString ClusterView::explainEntry(const EntryRef& ref) const
{
    const NodeState* node = m_session.shownState().node(ref.node);
    if (!node || !node->log.contains(ref.index))
        return {};
    const raft::Entry& entry = *node->log.at(ref.index);
    const QString standing = entryStanding(m_session.header(), m_session.shownState(), *node, ref.index);
    return tr("Entry %1 of term %2 on %3: %4\n%5").arg(text::of(ref.index), text::of(entry.term), text::of(ref.node), Narrator::entry(entry), standing);
}

QString ClusterView::explainPacket(const raft::PacketId& id) const
{
    const ClusterState& state = m_session.shownState();
    const auto describe = [](const PacketState& packet) {
        const QString way = tr("%1 → %2").arg(text::of(packet.from), text::of(packet.to));
        return packet.msg ? way + QLatin1Char('\n') + scene::meaningOf(kindOf(*packet.msg)) + QLatin1Char('\n') + Narrator::message(*packet.msg) : way;
    };
    if (const auto found = state.inFlight.find(id); found != state.inFlight.end()) {
        const PacketState& packet = found->second;
        QString when;
        if (!state.viewpoint.isEmpty())
            when = packet.from == state.viewpoint ? tr("%1 cannot see whether it arrives.").arg(text::of(packet.from)) : tr("Arrived.");
        else if (packet.where == raft::PacketPlace::Gate)
            when = tr("Held on this link.");
        else if (packet.where == raft::PacketPlace::Inbox)
            when = tr("Waiting in the inbox of a paused node.");
        else if (packet.due)
            when = tr("Arrives in %1.").arg(text::duration(*packet.due - m_session.playhead()));
        return describe(packet) + QLatin1Char('\n') + when;
    }
    for (const EndedPacket& ended : state.ended) {
        if (ended.packet.id == id) {
            return describe(ended.packet) + QLatin1Char('\n')
                   + (ended.lost ? tr("Lost: %1.").arg(Narrator::cause(*ended.lost)) : tr("Arrived."));
        }
    }
    return {};
}

QString ClusterView::explainLink(const LinkRef& link) const
{
    const ClusterState& state = m_session.shownState();
    const QString from = text::of(link.from), to = text::of(link.to);
    const raft::index::LinkEffect effect = raft::index::LinkFaults(state, m_session.playhead()).effectOn(link.from, link.to);
    QString flows = explainFlows(link);
    for (const Fault* cause : effect.causes)
        flows += QLatin1Char('\n') + tr("Fault: %1").arg(Narrator::fault(*cause));
    if (effect.state == raft::index::LinkState::Blocked)
        return tr("%1 → %2 is blocked: all packets in this direction are dropped.").arg(from, to) + flows;
    if (effect.state == raft::index::LinkState::Held)
        return tr("%1 → %2 is held: packets wait until you release them.").arg(from, to) + flows;
    if (!flows.isEmpty())
        return tr("%1 → %2").arg(from, to) + flows;
    return tr("%1 → %2: drag from %1 to %2 to cut this direction.").arg(from, to);
}

// What the flows on a link are made of, a line each.
QString ClusterView::explainFlows(const LinkRef& link) const
{
    QString words;
    for (const picture::FlowShape& flow : m_picture.flows) {
        if (flow.from != link.from || flow.to != link.to || !m_picture.viewpoint.isEmpty()) // A node keeps too few to count.
            continue;
        QStringList parts;
        const auto add = [&parts](const QString& part, std::size_t count) {
            if (count > 0)
                parts << part.arg(text::of(std::uint64_t{count}));
        };
        add(tr("%1 arrived"), flow.count - flow.underway - flow.lost);
        add(tr("%1 in flight"), flow.underway);
        add(tr("%1 lost"), flow.lost);
        words += QLatin1Char('\n') + tr("%1: %2", "kind of message, what became of them").arg(Narrator::messageName(flow.kind), parts.join(QStringLiteral(", ")));
    }
    if (!words.isEmpty() && m_picture.flowSpan > raft::Duration::zero())
        words += QLatin1Char('\n') + tr("Counted over the last %1 of cluster time.").arg(text::duration(m_picture.flowSpan));
    return words;
}

// ------------------------------------------------------------ for screen readers

std::optional<raft::NodeId> ClusterView::nodeOf(int item) const
{
    const auto& nodes = m_session.shownState().nodes;
    return item >= 0 && item < static_cast<int>(nodes.size()) ? std::optional(nodes[static_cast<std::size_t>(item)].id) : std::nullopt;
}

// Behind the nodes stands the packet or the link that was chosen.
int ClusterView::itemCount() const
{
    const bool isBetween = std::holds_alternative<PacketRef>(m_session.selected()) || std::holds_alternative<LinkRef>(m_session.selected());
    return static_cast<int>(m_session.shownState().nodes.size()) + (isBetween ? 1 : 0);
}

QString ClusterView::itemName(int item) const
{
    const auto node = nodeOf(item);
    return node ? describeNode(*node) : explain(m_session.selected());
}

// Of what is between the nodes.
QRect ClusterView::rectOfChosen() const
{
    const auto around = [](QPointF point) { return QRect(point.toPoint() - QPoint(8, 8), QSize(16, 16)); };
    if (const auto* chosen = std::get_if<PacketRef>(&m_session.selected())) {
        for (const picture::PacketShape& packet : m_picture.packets) {
            if (packet.id == chosen->packet)
                return around(packet.center);
        }
    }
    const auto* link = std::get_if<LinkRef>(&m_session.selected());
    const picture::NodeShape* from = link ? m_picture.node(link->from) : nullptr;
    const picture::NodeShape* to = link ? m_picture.node(link->to) : nullptr;
    return from && to ? around((from->center + to->center) / 2) : QRect();
}

QRect ClusterView::itemRect(int item) const
{
    const auto node = nodeOf(item);
    const picture::NodeShape* shape = node ? m_picture.node(*node) : nullptr;
    if (!node)
        return rectOfChosen();
    if (!shape)
        return {};
    const QPointF reach(shape->radius, shape->radius);
    QRectF rect(shape->center - reach, shape->center + reach);
    rect = rect.united(shape->label);
    return rect.toAlignedRect();
}

bool ClusterView::isItemSelected(int item) const
{
    const auto node = nodeOf(item);
    return !node || m_session.selectedNode() == node;
}

void ClusterView::selectItem(int item)
{
    if (const auto node = nodeOf(item))
        m_session.select(NodeRef{*node});
}

void ClusterView::onSelectionChanged()
{
    m_selectedCenters.reset();
    for (int item = 0; item < itemCount(); ++item) {
        if (isItemSelected(item))
            accessible::announce(this, item);
    }
    // Chosen in another panel, or by a key: it comes into view.
    const auto* chosen = std::get_if<NodeRef>(&m_session.selected());
    const picture::NodeShape* shape = chosen ? m_picture.node(chosen->node) : nullptr;
    if (shape && !m_layout.camera.isFit() && !m_picture.isInView(shape->center, 0) && !m_original) {
        const QPointF place = m_layout.camera.fromView(shape->center, size());
        m_layout.camera = m_layout.camera.showing(place, size(), shape->radius * 2 + 40);
        travel();
    }
    update();
}

} // namespace ui
