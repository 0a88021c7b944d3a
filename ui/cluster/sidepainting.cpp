// SPDX-License-Identifier: MIT
// The sides of a partition and the clients.
#include "ui/cluster/clients.h"
#include "ui/cluster/clusterpainter.h"
#include "ui/cluster/sides.h"

#include <QPainter>

#include <algorithm>

namespace ui::picture {

namespace {

ColorRole colorOf(const SideShape& side)
{
    return side.hasMajority ? ColorRole::Good : ColorRole::Fault;
}

ColorRole colorOf(const RequestShape& request)
{
    return !request.outcome                           ? ColorRole::Accent
        : request.mayBeStale                          ? ColorRole::TextMuted
        : request.outcome == raft::trace::Outcome::Ok ? ColorRole::Good
                                                      : ColorRole::Fault;
}

} // namespace

// The line style repeats what the color says, for those who cannot tell green from orange.
void ClusterPainter::drawSide(QPainter& painter, const SideShape& side) const
{
    painter.setPen(
        QPen(m_theme.color(colorOf(side), 0.75), 1.5, side.hasMajority ? Qt::SolidLine : Qt::DashLine));
    painter.setBrush(m_theme.color(colorOf(side), m_theme.isDark() ? 0.11 : 0.085));
    painter.drawPath(regionOf(side));
}

void ClusterPainter::placeSideLabels(const Picture& picture)
{
    m_sideLabels.clear();
    if (picture.sides.empty())
        return;
    std::vector<QRectF> taken{picture.clientRoom};
    for (const NodeShape& node : picture.nodes) {
        const QPointF reach = QPointF(1, 1) * node.radius * 1.06;
        taken.insert(taken.end(),
                     {{node.center - reach, node.center + reach},
                      picture.crownOf(node),
                      node.label.adjusted(0, 0, 0, picture.labelled ? m_theme.scaled(16) : 0)});
    }
    for (const SideShape& side : picture.sides) {
        const QSizeF size =
            QFontMetricsF(m_theme.font(FontRole::SmallStrong)).size(0, side.label) + QSizeF(16, 6);
        m_sideLabels.push_back(side.label.isEmpty() ? QRectF() : roomForLabel(side, picture, size, taken));
        taken.push_back(m_sideLabels.back());
    }
}

// They lie above the clients' lines and the trails of messages, which cannot always go around them.
void ClusterPainter::drawSideLabels(QPainter& painter, const Picture& picture)
{
    for (std::size_t i = 0; i < picture.sides.size(); ++i) {
        const SideShape& side = picture.sides[i];
        const QRectF room = m_sideLabels[i];
        if (room.isNull())
            continue;
        stamp(painter, (side.hasMajority ? u'+' : u'-') + side.label, room.adjusted(-1, -1, 1, 1),
              [&](QPainter& on) {
                  on.setFont(m_theme.font(FontRole::SmallStrong));
                  on.setPen(QPen(m_theme.color(colorOf(side)), 1.2));
                  on.setBrush(m_theme.color(side.hasMajority ? ColorRole::GoodSoft : ColorRole::FaultSoft));
                  on.drawRoundedRect(room, room.height() / 2, room.height() / 2);
                  on.setPen(m_theme.color(ColorRole::Text));
                  on.drawText(room, Qt::AlignCenter, side.label);
              });
    }
}

// A request that waits points at its node, and a fresh reply points at the client.
void ClusterPainter::drawRequestLines(QPainter& painter, const Picture& picture) const
{
    for (const RequestShape& request : picture.requests) {
        if (!request.line || std::ranges::none_of(boxesAlong(*request.line), [this](const QRectF& box) {
                return isExposed(box);
            }))
            continue;
        QPainterPath path(request.line->start);
        path.quadTo(request.line->control, request.line->end);
        const QColor color = m_theme.color(colorOf(request));
        painter.setPen(QPen(color, 1.8, request.outcome ? Qt::SolidLine : Qt::DashLine, Qt::RoundCap));
        painter.setBrush(Qt::NoBrush);
        painter.drawPath(path);
        drawHead(painter, *request.line, 1, color);
    }
}

void ClusterPainter::drawClient(QPainter& painter, const Picture& picture)
{
    if (picture.client.isNull() || !isExposed(picture.client.adjusted(-2, -2, 2, 2)))
        return;
    QString key = picture.clientName;
    for (const RequestShape& request : picture.requests)
        key += u'\n' + request.what + request.state;
    const QRectF card = picture.client;
    stamp(painter, key, card.adjusted(-1, -1, 1, 1), [&](QPainter& on) {
        const double row = m_theme.scaled(clientRow);
        const double corner = m_theme.size(SizeRole::Radius);
        on.setPen(QPen(m_theme.color(ColorRole::Border), 1.2));
        on.setBrush(m_theme.color(ColorRole::Raised));
        on.drawRoundedRect(card, corner, corner);
        QRectF line(card.left() + row / 2, card.top() + row / 4, card.width() - row, row);
        const QPointF head(line.left() + row * 0.35, line.top() + row * 0.33);
        on.setPen(Qt::NoPen);
        on.setBrush(m_theme.color(ColorRole::Accent));
        on.drawEllipse(head, row * 0.18, row * 0.18);
        on.drawChord(QRectF(head.x() - row * 0.35, head.y() + row * 0.24, row * 0.7, row * 0.62), 0,
                     180 * 16);
        const auto write = [&on](const QRectF& room, const QString& words) {
            on.drawText(room, Qt::AlignVCenter,
                        QFontMetricsF(on.font()).elidedText(words, Qt::ElideRight, room.width()));
        };
        on.setFont(m_theme.font(FontRole::SmallStrong));
        on.setPen(m_theme.color(ColorRole::Text));
        write(line.adjusted(row, 0, row / 4, 0), picture.clientName);
        for (const RequestShape& request : picture.requests) {
            line.translate(0, row);
            if (line.bottom() > card.bottom())
                break;
            on.setFont(m_theme.font(FontRole::SmallStrong));
            on.setPen(m_theme.color(colorOf(request)));
            on.drawText(line, Qt::AlignVCenter | Qt::AlignRight, request.state);
            const double used = QFontMetricsF(on.font()).horizontalAdvance(request.state) + 6;
            on.setFont(m_theme.font(FontRole::Small));
            on.setPen(m_theme.color(ColorRole::Text));
            write(line.adjusted(0, 0, -used, 0), request.what);
        }
    });
}

} // namespace ui::picture
