// SPDX-License-Identifier: MIT
// The packets of the picture, and the words beside them.
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/cluster/cards.h"
#include "ui/cluster/clients.h"
#include "ui/cluster/clusterpainter.h"

#include <QCoreApplication>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace ui::picture {

namespace {

struct PacketTr {
    Q_DECLARE_TR_FUNCTIONS(ui::ClusterPainter)
};

constexpr double markRim = 6; // The ring of a chosen packet and its arrow stand out this far.

double opacityOf(const PacketShape& packet)
{
    return packet.fate == Fate::Lost ? std::min(1.0, packet.fade * 1.4) : packet.fate == Fate::Delivered ? packet.fade * 0.6 : packet.fade;
}

// A triangle points by itself, and so does a tail.
bool needsArrow(const PacketShape& packet)
{
    return packet.fate == Fate::InFlight && !packet.faint && packet.size.isEmpty() && !pointsSomewhere(packet.kind);
}

QString fieldsOfAppend(const raft::AppendEntries& m)
{
    QStringList lines;
    const QString first = text::of(m.prevLogIndex.next()), last = text::of(m.prevLogIndex + m.entries.size());
    if (!m.entries.empty())
        lines << (first == last ? PacketTr::tr("carries entry %1").arg(first) : PacketTr::tr("carries entries %1 to %2").arg(first, last));
    if (!m.prevLogIndex.isZero())
        lines << PacketTr::tr("expects term %1 at index %2").arg(text::of(m.prevLogTerm), text::of(m.prevLogIndex));
    lines << PacketTr::tr("the leader's commit index is %1").arg(text::of(m.leaderCommit));
    return lines.join(u'\n');
}

QString fieldsOfVoteRequest(const raft::RequestVote& m)
{
    return PacketTr::tr("for term %1").arg(text::of(m.term)) + u'\n'
        + (m.lastLogIndex.isZero() ? PacketTr::tr("the sender's log is empty")
                                   : PacketTr::tr("the sender's last entry has\nindex %1 and term %2").arg(text::of(m.lastLogIndex), text::of(m.lastLogTerm)));
}

// What it says, in a few short lines.
QString fieldsOf(const raft::Message& msg)
{
    using namespace raft;
    return std::visit(Overloaded{
                          [](const AppendEntries& m) { return fieldsOfAppend(m); },
                          [](const EntriesAccepted& m) { return PacketTr::tr("the logs match up to index %1").arg(text::of(m.matchIndex)); },
                          [](const EntriesRejected& m) { return PacketTr::tr("no match at index %1").arg(text::of(m.prevLogIndex)); },
                          [](const RequestVote& m) { return fieldsOfVoteRequest(m); },
                          [](const Forward& m) { return m.entries.empty() ? QString() : text::data(m.entries.front().data, 20); },
                          [](const auto& m) { return termOf(m).isZero() ? QString() : PacketTr::tr("term %1").arg(text::of(termOf(m))); },
                      },
                      msg);
}

bool isFree(const QRectF& room, const std::vector<QRectF>& taken)
{
    return std::none_of(taken.begin(), taken.end(), [&room](const QRectF& other) { return other.intersects(room); });
}

// The corner beside a packet where nothing stands, or else the first one inside of the picture.
QRectF roomForNote(QPointF packet, QSizeF size, double gap, const QRectF& area, const std::vector<QRectF>& taken)
{
    const double right = gap, left = -gap - size.width(), above = -size.height() - gap * 0.3, below = gap * 0.3;
    QRectF inside;
    for (const QPointF corner : {QPointF(right, above), QPointF(right, below), QPointF(left, above), QPointF(left, below)}) {
        const QRectF tried(packet + corner, size);
        if (!area.contains(tried))
            continue;
        if (isFree(tried, taken))
            return tried;
        if (inside.isNull())
            inside = tried;
    }
    return inside;
}

} // namespace

void ClusterPainter::drawPackets(QPainter& painter, const Picture& picture, const Highlight& highlight)
{
    const double half = m_sprites->size() / 2;
    bool faded = false;
    for (const PacketShape& packet : picture.packets) {
        if (!isExposed(boundsOf(packet).adjusted(-markRim, -markRim, markRim, markRim)) || isHidden(packet, picture))
            continue;
        const bool fades = opacityOf(packet) < 1;
        if (fades || faded)
            painter.setOpacity(opacityOf(packet));
        faded = fades;
        if (packet.size.isEmpty())
            stampPacket(painter, packet);
        else
            stampBadge(painter, packet, picture.nodes.front().showsTerm);
        if (packet.fate == Fate::Held) {
            painter.setPen(QPen(m_theme.color(ColorRole::Fault), 1.4));
            painter.setBrush(Qt::NoBrush);
            painter.drawEllipse(packet.center, half * 0.72, half * 0.72);
        }
        const Subject me = PacketRef{packet.id};
        if (highlight.hovered == me || highlight.selected == me) {
            painter.setPen(QPen(m_theme.color(ColorRole::Focus), 2));
            painter.setBrush(Qt::NoBrush);
            const QSizeF ring = (packet.size + QSizeF(10, 10)).expandedTo(QSizeF(half, half) * 1.6);
            painter.drawRoundedRect(QRectF(packet.center - QPointF(ring.width(), ring.height()) / 2, ring), ring.height() / 2, ring.height() / 2);
        }
        if (highlight.paused && needsArrow(packet) && picture.packets.size() < 60)
            drawArrow(painter, packet);
    }
    painter.setOpacity(1.0);
    for (const PacketLabel& label : m_labels)
        stampWords(painter, label.room, label.words, label.font, label.color);
    for (const PacketShape& packet : picture.packets)
        drawFields(painter, picture, packet);
}

bool ClusterPainter::isHidden(const PacketShape& packet, const Picture& picture) const
{
    const auto isUnder = [bounds = boundsOf(packet)](const QRectF& label) { return label.intersects(bounds); };
    return !picture.isInView(packet.center, Sprites::sizeFor(m_theme)) || (packet.fate == Fate::Lost && std::ranges::any_of(picture.sides, isUnder, &SideShape::labelRoom));
}

std::vector<QRectF> ClusterPainter::boundsOfTraffic(const Picture& picture) const
{
    std::vector<QRectF> bounds;
    for (const PacketShape& packet : picture.packets)
        bounds.push_back((boundsOf(packet) | tailOf(packet).boundingRect()).adjusted(-2, -2, 2, 2));
    for (const PacketLabel& label : labelsOfPackets(picture))
        bounds.push_back(label.room.marginsAdded(wordsRim));
    for (const NodeShape& node : picture.nodes) {
        for (const Cell& cell : node.landing)
            bounds.push_back(cell.rect.adjusted(-2, -2, 2, 2));
    }
    return bounds;
}

// No label lies on another one, on a node or its words, on the clients' card, or on one of their lines.
std::vector<PacketLabel> ClusterPainter::labelsOfPackets(const Picture& picture) const
{
    std::vector<PacketLabel> labels;
    const auto hasLabel = [&](const PacketShape& packet) { return !packet.name.isEmpty() && !isHidden(packet, picture); };
    if (std::ranges::none_of(picture.packets, hasLabel))
        return labels;
    std::vector<QRectF> taken = takenRooms(picture);
    for (const RequestShape& request : picture.requests) {
        if (request.line && !request.isPast)
            std::ranges::copy(boxesAlong(*request.line), std::back_inserter(taken));
    }
    const auto extentOf = [this](const PacketShape& packet) { return packet.size.expandedTo(QSizeF(1, 1) * m_theme.size(SizeRole::Packet)); };
    for (const PacketShape& packet : picture.packets) {
        if (packet.fate != Fate::Delivered)
            taken.emplace_back(packet.center - QPointF(extentOf(packet).width(), extentOf(packet).height()) / 2, extentOf(packet));
    }
    for (const PacketShape& packet : picture.packets) {
        if (!hasLabel(packet))
            continue;
        const bool isLost = packet.fate == Fate::Lost;
        const FontRole font = isLost ? FontRole::Small : FontRole::SmallStrong;
        QRectF room(QPointF(), sizeOf(packet.name, font));
        const QSizeF apart = (room.size() + extentOf(packet)) / 2 + QSizeF(6, 2);
        // The outer side of the lane comes first, where no message flies the other way.
        const QPointF outward = QLineF::fromPolar(1, -90 - packet.bearing).p2();
        const QPointF beside(std::copysign(apart.width(), outward.x()), 0), beneath(0, std::copysign(apart.height(), outward.y()));
        const QPointF first = std::abs(outward.x()) > std::abs(outward.y()) ? beside : beneath, second = beside + beneath - first;
        for (const QPointF off : {first, second, -first, -second, first + second, first - second, second - first, -first - second}) {
            room.moveCenter(packet.center + off);
            if (!isFree(room, taken) || !QRectF(QPointF(), picture.size).contains(room))
                continue;
            taken.push_back(room);
            labels.push_back({room, packet.name, font, isLost ? ColorRole::Fault : ColorRole::Text});
            break;
        }
    }
    return labels;
}

void ClusterPainter::stampPacket(QPainter& painter, const PacketShape& packet)
{
    const bool isLost = packet.fate == Fate::Lost;
    if (m_shapesOnly) {
        const QTransform before = painter.transform();
        painter.translate(packet.center);
        drawPacket(painter, m_theme, packet.kind, packet.term, packet.bearing, packet.faint);
        painter.setTransform(before);
        painter.translate(packet.center);
        if (isLost)
            drawLostMark(painter, m_theme);
        painter.setTransform(before);
        return;
    }
    const double half = m_sprites->size() / 2;
    painter.drawPixmap(packet.center - QPointF(half, half), m_sprites->packet(packet.kind, packet.term, packet.bearing, packet.faint));
    if (isLost)
        painter.drawPixmap(packet.center - QPointF(half, half), m_sprites->lostMark());
}

void ClusterPainter::drawArrow(QPainter& painter, const PacketShape& packet) const
{
    const double angle = packet.bearing * M_PI / 180.0;
    const QPointF along(std::cos(angle), std::sin(angle));
    const QPointF across(-along.y(), along.x());
    const QPointF tip = packet.center + along * (m_theme.size(SizeRole::Packet) * 1.05);
    painter.setPen(QPen(m_theme.termColor(packet.term.value()), 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(Qt::NoBrush);
    painter.drawPolyline(QPolygonF{{tip - along * 3.5 + across * 3.5, tip, tip - along * 3.5 - across * 3.5}});
}

// Name and fields beside the packet in focus.
void ClusterPainter::drawFields(QPainter& painter, const Picture& picture, const PacketShape& packet) const
{
    if (!packet.msg || packet.fate == Fate::Delivered || !picture.isInView(packet.center, 0))
        return;
    const QFont strong = m_theme.font(FontRole::SmallStrong), plain = m_theme.font(FontRole::Caption);
    const QFontMetricsF names(strong), fields(plain);
    const QString name = Narrator::packetName(*packet.msg), says = fieldsOf(*packet.msg);
    const QSizeF said = says.isEmpty() ? QSizeF(0, 0) : fields.size(0, says);
    const QSizeF size(std::max(names.horizontalAdvance(name), said.width()) + 16, names.height() + said.height() + 8);
    const QRectF area = QRectF(QPointF(), picture.size).adjusted(4, 4, -4, -4);
    const QRectF note = roomForNote(packet.center, size, m_theme.size(SizeRole::Packet) * 1.1, area, takenRooms(picture));
    if (note.isNull())
        return;
    const double corner = m_theme.size(SizeRole::RadiusSmall);
    painter.setPen(QPen(m_theme.color(ColorRole::Border), 1));
    painter.setBrush(m_theme.color(ColorRole::Raised, 0.97));
    painter.drawRoundedRect(note, corner, corner);
    painter.setFont(strong);
    painter.setPen(m_theme.color(ColorRole::Text));
    painter.drawText(note.adjusted(8, 4, 0, 0), Qt::AlignLeft | Qt::AlignTop, name);
    painter.setFont(plain);
    painter.setPen(m_theme.color(ColorRole::TextMuted));
    painter.drawText(note.adjusted(8, 0, 0, -4), Qt::AlignLeft | Qt::AlignBottom, says);
}

} // namespace ui::picture
