// SPDX-License-Identifier: MIT
// Messages in slow motion: large enough to show what they carry and what they answer.
#include "ui/cluster/clusterpainter.h"

#include <QLineF>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace ui::picture {

namespace {

// Answers about votes are round, and those about entries are square like a cell. A "no" is in the color of text, so it
// differs from every term, and from the orange cross of a lost message.
void drawAnswer(QPainter& painter, const Theme& theme, const PacketShape& packet, bool isYes)
{
    using enum raft::MessageKind;
    const bool isAboutEntries = packet.kind == EntriesAccepted || packet.kind == EntriesRejected;
    const bool isHollow =
        packet.kind == EntriesAccepted || packet.kind == PreVoteAccepted || packet.kind == PreVoteRejected;
    const QColor color = isYes ? theme.termColor(packet.term.value()) : theme.color(ColorRole::Text);
    const QColor ground = theme.color(ColorRole::Canvas);
    const double radius = packet.size.height() / 2 * (isAboutEntries ? 0.82 : 0.92);
    const double corner = isAboutEntries ? radius * 0.3 : radius;
    painter.setPen(QPen(color, radius * 0.2));
    painter.setBrush(isHollow ? ground : color);
    painter.drawRoundedRect(QRectF(-radius, -radius, 2 * radius, 2 * radius), corner, corner);

    const QColor ink = isHollow ? color : isYes ? theme.termText(packet.term.value()) : ground;
    painter.setPen(QPen(ink, radius * 0.26, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    const double arm = radius * 0.44;
    if (isYes) {
        painter.drawPolyline(
            QPolygonF{{QPointF(-1.1, 0.1) * arm, QPointF(-0.3, 0.9) * arm, QPointF(1.1, -0.8) * arm}});
    } else {
        painter.drawLine(QPointF(-arm, -arm), QPointF(arm, arm));
        painter.drawLine(QPointF(-arm, arm), QPointF(arm, -arm));
    }
}

} // namespace

void ClusterPainter::drawBadge(QPainter& painter, const PacketShape& packet, bool showsTerms) const
{
    using enum raft::MessageKind;
    const QColor color = m_theme.termColor(packet.term.value());
    const raft::MessageKind kind = packet.kind;
    painter.save();
    painter.translate(packet.center);
    if (!packet.cargo.empty()) {
        const QRectF frame =
            QRectF(QPointF(), packet.size).translated(-packet.size.width() / 2, -packet.size.height() / 2);
        painter.setPen(QPen(color, m_theme.scaled(2)));
        painter.setBrush(m_theme.color(ColorRole::Canvas));
        painter.drawRoundedRect(frame.adjusted(1, 1, -1, -1), m_theme.scaled(6), m_theme.scaled(6));
        for (const Cell& cell : packet.cargo)
            drawCell(painter, cell, showsTerms);
        if (packet.moreCargo > 0) {
            painter.setFont(m_theme.font(FontRole::Caption));
            painter.setPen(m_theme.color(ColorRole::Text));
            painter.drawText(
                QRectF(QPointF(packet.cargo.back().rect.right(), frame.top()), frame.bottomRight()),
                Qt::AlignCenter, QStringLiteral("+%1").arg(packet.moreCargo));
        }
    } else if (kind == VoteAccepted || kind == PreVoteAccepted || kind == EntriesAccepted) {
        drawAnswer(painter, m_theme, packet, true);
    } else if (kind == VoteRejected || kind == PreVoteRejected || kind == EntriesRejected) {
        drawAnswer(painter, m_theme, packet, false);
    } else {
        painter.rotate(pointsSomewhere(kind) ? packet.bearing : 0);
        drawPacketShape(painter, kind, color, m_theme.color(ColorRole::Canvas),
                        packet.size.height() / 2 * 0.95);
    }
    painter.restore();
}

void ClusterPainter::stampBadge(QPainter& painter, PacketShape packet, bool showsTerms)
{
    // Whole pixels and steps of the bearing let a message keep its stamp while it flies.
    constexpr double turnStep = 10;
    packet.center = packet.center.toPoint();
    packet.bearing = pointsSomewhere(packet.kind) ? std::round(packet.bearing / turnStep) * turnStep : 0;
    QString key = QStringLiteral("badge %1 %2 %3 %4 %5")
                      .arg(static_cast<int>(packet.kind))
                      .arg(packet.term.value())
                      .arg(static_cast<int>(packet.bearing))
                      .arg(packet.moreCargo)
                      .arg(static_cast<int>(showsTerms));
    for (const Cell& cell : packet.cargo)
        key += (cell.committed ? u'+' : u'-') + QString::number(cell.term.value());
    stamp(painter, key, boundsOf(packet), [&](QPainter& on) { drawBadge(on, packet, showsTerms); });
}

QRectF ClusterPainter::boundsOf(const PacketShape& packet) const
{
    const double dot = Sprites::sizeFor(m_theme) / 2;
    const QPointF reach = packet.size.isEmpty()
        ? QPointF(dot, dot)
        : QPointF(packet.size.width() / 2 + packet.size.height() / 3, packet.size.height() * 0.8).toPoint();
    return {packet.center - reach, packet.center + reach};
}

// Its length changes in steps, so that it keeps its stamp for many frames.
QPolygonF ClusterPainter::tailOf(const PacketShape& packet) const
{
    constexpr double lengthStep = 12, longestTail = 60;
    const double length = std::min(std::floor(packet.flown / lengthStep) * lengthStep, longestTail);
    if (length <= 0)
        return {};
    const QPointF head = packet.center.toPoint();
    const QPointF across = QLineF::fromPolar(m_theme.scaled(5), 90 - packet.bearing).p2();
    return QPolygonF{{head + across, head - QLineF::fromPolar(length, -packet.bearing).p2(), head - across}};
}

// A tail shows where a message comes from.
void ClusterPainter::drawTails(QPainter& painter, const Picture& picture)
{
    for (const PacketShape& packet : picture.packets) {
        QColor color = m_theme.termColor(packet.term.value());
        color.setAlphaF(0.45F);
        const QPolygonF tail = tailOf(packet);
        if (tail.isEmpty() || !isExposed(tail.boundingRect().adjusted(-2, -2, 2, 2)))
            continue;
        const QPoint tip = ((tail[1] - packet.center.toPoint()) * 8).toPoint(); // in eighths of a pixel
        const QString key = QStringLiteral("tail %1 %2 %3").arg(color.rgba()).arg(tip.x()).arg(tip.y());
        stamp(painter, key, tail.boundingRect().toAlignedRect(), [&](QPainter& on) {
            on.setPen(Qt::NoPen);
            on.setBrush(color);
            on.drawPolygon(tail);
        });
    }
}

} // namespace ui::picture
