// SPDX-License-Identifier: MIT
// The arrows of the votes, and the seats of the candidates.
#include "ui/cluster/clusterpainter.h"
#include "ui/cluster/ruler.h"

#include <QPainter>
#include <QPainterPath>

namespace ui::picture {

namespace {

QColor colorOf(const scene::VoteArrow& arrow, const Theme& theme)
{
    using enum scene::VoteArrow::Kind;
    const QColor color = arrow.kind == Denied || arrow.kind == Wasted ? theme.color(ColorRole::TextMuted)
                                                                      : theme.termColor(arrow.term.value());
    const bool isLighter = arrow.isPre && theme.kind() != ThemeKind::HighContrast;
    return isLighter ? mixed(color, theme.color(ColorRole::Canvas), 0.35) : color;
}

} // namespace

// The kinds differ without color: only a vote that has arrived has a solid line and a solid head.
void ClusterPainter::drawVote(QPainter& painter, const VoteShape& vote, double radius) const
{
    using enum scene::VoteArrow::Kind;
    const auto& [arrow, way] = vote;
    const bool isThin = arrow.isPre || arrow.kind == Denied || arrow.kind == Wasted;
    const double width = std::clamp(radius * 0.1, 1.6, 3.4) * (isThin ? 0.65 : 1);
    const double head = std::clamp(radius * (isThin ? 0.36 : 0.46), 7.0, 16.0);
    const QPointF along = QLineF::fromPolar(1, -way.bearing(1)).p2();
    const QPointF across(-along.y(), along.x());
    const QPointF base = way.end - along * head;
    const bool hasHead = arrow.kind != Denied && arrow.kind != Lost;
    const QColor color = colorOf(arrow, m_theme);

    QPen pen(color, width, Qt::SolidLine, Qt::FlatCap, Qt::MiterJoin);
    if (arrow.kind == Cast || arrow.kind == Lost)
        pen.setDashPattern({2.4, 1.8});
    QPainterPath line(way.start);
    line.quadTo(way.control, hasHead ? base : way.end);
    painter.strokePath(line, pen);

    if (hasHead) {
        painter.setPen(QPen(color, 1.5, Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin));
        painter.setBrush(arrow.kind == Received ? color : m_theme.color(ColorRole::Canvas));
        painter.drawPolygon(
            QPolygonF{{base + across * (head * 0.45), way.end, base - across * (head * 0.45)}});
    } else if (arrow.kind == Denied) {
        painter.setPen(QPen(color, width, Qt::SolidLine, Qt::RoundCap));
        painter.drawLine(way.end - across * (head * 0.5), way.end + across * (head * 0.5));
    } else {
        painter.setPen(QPen(m_theme.color(ColorRole::Fault), 2.4, Qt::SolidLine, Qt::RoundCap));
        for (const QPointF arm : {along + across, along - across})
            painter.drawLine(way.end - arm * (head * 0.38), way.end + arm * (head * 0.38));
    }
}

void ClusterPainter::drawSeats(QPainter& painter, const SeatsShape& shape, double scale) const
{
    const scene::Seats& seats = shape.seats;
    const std::uint64_t term = seats.term.value();
    const double corner = (shape.isSmall ? 2 : 4) * scale;
    const auto write = [&](const QRectF& box, const QString& words, FontRole role, const QColor& color) {
        painter.setFont(fontOf(role, scale));
        painter.setPen(color);
        painter.drawText(box, Qt::AlignCenter,
                         QFontMetricsF(painter.font()).elidedText(words, Qt::ElideMiddle, box.width() - 2));
    };
    const auto drawBox = [&](const QRectF& box, const QColor& edge, const QBrush& fill) {
        painter.setPen(QPen(edge, 1.2));
        painter.setBrush(fill);
        painter.drawRoundedRect(box.adjusted(0.6, 0.6, -0.6, -0.6), corner, corner);
    };
    painter.save();
    painter.translate(shape.room.topLeft().toPoint());
    for (std::size_t at = 0; at < seats.rows.size(); ++at) {
        const scene::SeatRow& row = seats.rows[at];
        const auto& [title, boxes] = shape.rows[at];
        if (title.width() > 0)
            write(title, row.title, FontRole::Caption, m_theme.color(ColorRole::TextMuted));
        if (seats.isBar || shape.isSmall) {
            QRectF filled = boxes.front();
            filled.setWidth(filled.width() * static_cast<double>(row.taken.size())
                            / static_cast<double>(row.needed));
            drawBox(boxes.front(), Qt::transparent, m_theme.color(ColorRole::Canvas));
            drawBox(filled, Qt::transparent,
                    shape.isSmall && !seats.isPre ? m_theme.termColor(term) : m_theme.termFill(term));
            drawBox(boxes.front(), m_theme.termColor(term), Qt::NoBrush);
            if (!shape.isSmall)
                write(boxes.front(), row.count, FontRole::SmallStrong, m_theme.color(ColorRole::Text));
            continue;
        }
        for (std::size_t i = 0; i < boxes.size(); ++i) {
            if (i >= row.taken.size()) {
                drawBox(boxes[i], m_theme.color(ColorRole::Outline), m_theme.color(ColorRole::Canvas));
                continue;
            }
            drawBox(boxes[i], m_theme.termColor(term),
                    seats.isPre ? m_theme.termFill(term) : m_theme.termColor(term));
            write(boxes[i], text::of(row.taken[i]), FontRole::SmallStrong,
                  seats.isPre ? m_theme.termFillText(term) : m_theme.termText(term));
        }
    }
    painter.restore();
}

} // namespace ui::picture
