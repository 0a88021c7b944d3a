// SPDX-License-Identifier: MIT
// The sides of a partition, the notices and the clients.
#include "ui/cluster/cards.h"
#include "ui/cluster/clients.h"
#include "ui/cluster/clusterpainter.h"
#include "ui/cluster/frames.h"
#include "ui/cluster/ruler.h"
#include "ui/cluster/sides.h"

#include <QPainter>

#include <algorithm>
#include <numeric>
#include <utility>

namespace ui::picture {

namespace {

ColorRole colorOf(const SideShape& side)
{
    return side.hasMajority ? ColorRole::Good : ColorRole::Fault;
}

ColorRole colorOf(const RequestShape& request)
{
    return !request.outcome                           ? ColorRole::Accent
        : request.showsLoss                           ? ColorRole::Alarm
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

void ClusterPainter::drawPlate(QPainter& painter, const Words& words, double scale, ColorRole edge,
                               ColorRole ground)
{
    if (words.room.isNull() || words.text.isEmpty())
        return;
    const QString key = words.text + QString::number(static_cast<int>(edge)) + QString::number(scale);
    stamp(painter, key, words.room.adjusted(-1, -1, 1, 1), [&](QPainter& on) {
        on.setFont(fontOf(words.font, scale));
        on.setPen(QPen(m_theme.color(edge), 1.2));
        on.setBrush(m_theme.color(ground));
        on.drawRoundedRect(words.room, 10 * scale, 10 * scale);
        on.setPen(m_theme.color(words.color));
        on.drawText(words.room.marginsRemoved(cardRim),
                    Qt::AlignVCenter | Qt::TextWordWrap | Qt::TextDontClip, words.text);
    });
}

void ClusterPainter::drawFrame(QPainter& painter, const FrameShape& frame, const Picture& picture) const
{
    if (frame.label.name.isEmpty())
        return;
    painter.setPen(QPen(m_theme.color(ColorRole::Outline), 1.2));
    painter.setBrush(m_theme.color(ColorRole::Accent, m_theme.isDark() ? 0.09 : 0.045));
    painter.drawPath(regionOf(frame, picture));
}

void ClusterPainter::drawFrameTitle(QPainter& painter, const FrameShape& frame, double scale)
{
    using Tone = scene::DataCenterLabel::Tone;
    if (frame.room.isNull())
        return;
    const ColorRole color = frame.label.tone == Tone::Safe ? ColorRole::Good
        : frame.label.tone == Tone::Fatal                  ? ColorRole::Fault
                                                           : ColorRole::TextMuted;
    const QString title = frame.label.title;
    const QString key =
        title + u'\n' + frame.verdict + QString::number(static_cast<int>(color)) + QString::number(scale);
    stamp(painter, key, frame.room.adjusted(-1, -1, 1, 1), [&](QPainter& on) {
        const QRectF inside = frame.room.marginsRemoved(cardRim);
        on.setPen(QPen(m_theme.color(color), 1.2));
        on.setBrush(m_theme.color(ColorRole::Raised));
        on.drawRoundedRect(frame.room, 5 * scale, 5 * scale);
        on.setFont(fontOf(FontRole::Small, scale));
        on.drawText(inside, Qt::AlignBottom | Qt::TextDontClip, frame.verdict);
        on.setFont(fontOf(FontRole::SmallStrong, scale));
        on.setPen(m_theme.color(ColorRole::Text));
        on.drawText(inside, (frame.verdict.isEmpty() ? Qt::AlignCenter : Qt::AlignTop) | Qt::TextDontClip,
                    on.fontMetrics().elidedText(title, Qt::ElideMiddle, qCeil(inside.width())));
    });
}

// They lie above the clients' lines and the trails of messages, which cannot always go around them.
void ClusterPainter::drawCards(QPainter& painter, const Picture& picture)
{
    using enum ColorRole;
    for (const FrameShape& frame : picture.frames)
        drawFrameTitle(painter, frame, picture.cardScale);
    for (const PairShape& pair : picture.pairs)
        drawPlate(painter, {pair.words, pair.room, FontRole::Small}, picture.cardScale, Outline, Canvas);
    for (const SideShape& side : picture.sides)
        drawPlate(painter, {side.label, side.labelRoom, FontRole::SmallStrong}, picture.cardScale,
                  colorOf(side), side.hasMajority ? GoodSoft : FaultSoft);
    for (const Notice& notice : picture.notices) {
        const auto [edge, ground] = notice.kind == Notice::Kind::Violation ? std::pair(Alarm, AlarmSoft)
            : notice.kind == Notice::Kind::RulesOff                        ? std::pair(Fault, FaultSoft)
            : notice.kind == Notice::Kind::Members                         ? std::pair(Accent, Raised)
                                                                           : std::pair(Border, Canvas);
        drawPlate(painter,
                  {notice.words, notice.room, fontOf(notice.kind), edge == Border ? TextMuted : Text},
                  picture.cardScale, edge, ground);
    }
}

// A request that waits points at its node, and a reply points at the client.
void ClusterPainter::drawRequestLines(QPainter& painter, const Picture& picture)
{
    for (const RequestShape& request : picture.requests) {
        if (!request.line)
            continue;
        const LinkShape& line = *request.line;
        const std::vector<QRectF> boxes = boxesAlong(line);
        if (std::ranges::none_of(boxes, [this](const QRectF& box) { return isExposed(box); }))
            continue;
        const QColor color = mixed(m_theme.color(colorOf(request)), m_theme.color(ColorRole::Canvas),
                                   request.isPast ? 0.65 : 0);
        const QPen pen(color, request.isPast ? 1 : 1.8, request.outcome ? Qt::SolidLine : Qt::DashLine,
                       Qt::RoundCap);
        const QRectF bounds = std::accumulate(boxes.begin(), boxes.end(), QRectF(), std::bit_or());
        QString key = color.name() + QString::number(pen.style()) + QChar(request.isPast ? 1 : 0);
        for (const QPointF point : {line.start, line.control, line.end})
            key += QStringLiteral(" %1 %2").arg(qRound(point.x() * 8)).arg(qRound(point.y() * 8));
        stamp(painter, key, bounds, [&](QPainter& on) {
            QPainterPath path(line.start);
            path.quadTo(line.control, line.end);
            on.strokePath(path, pen);
            drawHead(on, line, 1, color);
        });
    }
}

void ClusterPainter::drawClient(QPainter& painter, const Picture& picture)
{
    if (picture.client.isNull() || !isExposed(picture.client.adjusted(-2, -2, 2, 2)))
        return;
    QString key = picture.clientName + QString::number(picture.cardScale);
    for (const RequestShape& request : picture.requests)
        key += u'\n' + request.what + request.where + request.state;
    const QRectF card = picture.client;
    stamp(painter, key, card.adjusted(-1, -1, 1, 1), [&](QPainter& on) {
        const double row = clientRow * picture.cardScale;
        const double corner = m_theme.size(SizeRole::Radius);
        on.setPen(QPen(m_theme.color(ColorRole::Border), 1.2));
        on.setBrush(m_theme.color(ColorRole::Raised));
        on.drawRoundedRect(card, corner, corner);
        const auto write = [&](const QRectF& room, Qt::Alignment align, const QString& words, FontRole font,
                               ColorRole color) {
            on.setFont(fontOf(font, picture.cardScale));
            on.setPen(m_theme.color(color));
            on.drawText(room, static_cast<int>(Qt::AlignVCenter | align), words);
        };
        if (!picture.clientName.isEmpty()) {
            const QRectF title(card.left() + row / 2, card.top() + row / 4, card.width(), row);
            const QPointF head(title.left() + row * 0.35, title.top() + row * 0.33);
            on.setPen(Qt::NoPen);
            on.setBrush(m_theme.color(ColorRole::Accent));
            on.drawEllipse(head, row * 0.18, row * 0.18);
            on.drawChord(QRectF(head.x() - row * 0.35, head.y() + row * 0.24, row * 0.7, row * 0.62), 0,
                         180 * 16);
            write(title.translated(row, 0), Qt::AlignLeft, picture.clientName, FontRole::SmallStrong,
                  ColorRole::Text);
        }
        for (const RequestShape& request : picture.requests) {
            write(request.row, Qt::AlignLeft, request.what + u' ' + request.where, FontRole::Small,
                  ColorRole::Text);
            write(request.row, Qt::AlignRight, request.state, FontRole::SmallStrong, colorOf(request));
        }
    });
}

} // namespace ui::picture
