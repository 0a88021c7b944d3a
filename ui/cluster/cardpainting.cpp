// SPDX-License-Identifier: MIT
// The data centers, the sides of a partition, the notices, the notes and the clients.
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

using Tone = scene::DataCenterLabel::Tone;

QColor fillOf(const FrameShape& frame, const Theme& theme)
{
    const QColor tint = theme.color(frame.label.tone == Tone::Lost ? ColorRole::Fault : ColorRole::Accent);
    return mixed(theme.color(ColorRole::Canvas), tint, frame.label.name.isEmpty() ? 0 : 0.07);
}

ColorRole colorOf(const SideShape& side)
{
    if (!side.hasMajority)
        return ColorRole::TextMuted;
    return *side.hasMajority ? ColorRole::Good : ColorRole::Fault;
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
    painter.setPen(QPen(m_theme.color(colorOf(side), 0.75), 1.5,
                        side.hasMajority == false ? Qt::DashLine : Qt::SolidLine));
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

void ClusterPainter::drawFrame(QPainter& painter, const FrameShape& frame) const
{
    const bool isLost = frame.label.tone == Tone::Lost;
    painter.setPen(QPen(m_theme.color(isLost ? ColorRole::Fault : ColorRole::Outline), 1.2,
                        frame.label.name.isEmpty() ? Qt::DotLine : Qt::SolidLine));
    painter.setBrush(fillOf(frame, m_theme));
    painter.drawRoundedRect(frame.box, boxCorner, boxCorner);
}

void ClusterPainter::stampOn(QPainter& painter, const Words& words, const QColor& ground, double scale)
{
    if (words.room.isNull() || words.text.isEmpty())
        return;
    const QString key =
        words.text + QChar(static_cast<int>(words.color)) + ground.name() + QString::number(scale);
    stamp(painter, key, words.room.marginsAdded(wordsRim), [&](QPainter& on) {
        on.fillRect(words.room.adjusted(-1, 2, 1, -2), ground);
        drawFitted(on, words, scale, false);
    });
}

void ClusterPainter::drawFrameTitle(QPainter& painter, const FrameShape& frame, double scale)
{
    const bool isWarning = frame.label.tone == Tone::Fatal || frame.label.tone == Tone::Lost;
    const QSizeF title = sizeOfWords(frame.label.title, FontRole::SmallStrong, scale);
    const double verdict = sizeOfWords(frame.label.verdict, FontRole::Small, scale).width();
    const bool isUnder = frame.room.height() > 1.6 * title.height();
    QRectF line = frame.room;
    line.setHeight(line.height() / (isUnder ? 2 : 1));
    QRectF verdictRoom = line.translated(0, isUnder ? line.height() : 0);
    verdictRoom.setWidth(std::min(verdict, line.width() * (isUnder ? 1 : 0.6)));
    if (!isUnder) {
        verdictRoom.moveRight(line.right());
        line.setRight(verdictRoom.left() - 4);
    }
    line.setWidth(std::min(line.width(), title.width()));
    stampOn(painter, {frame.label.title, line, FontRole::SmallStrong}, fillOf(frame, m_theme), scale);
    stampOn(painter,
            {frame.label.verdict, verdictRoom, FontRole::Small,
             isWarning ? ColorRole::Fault : ColorRole::TextMuted},
            fillOf(frame, m_theme), scale);
}

void ClusterPainter::drawPair(QPainter& painter, const PairShape& pair) const
{
    const Qt::PenStyle faulty = pair.label.isCut ? Qt::DotLine : Qt::DashLine;
    painter.setPen(pair.label.hasFault ? QPen(m_theme.color(ColorRole::Fault), 1.4, faulty)
                                       : QPen(m_theme.color(ColorRole::Link, 0.7), 1.2));
    painter.drawLine(pair.line);
}

// They lie above the clients' lines and the tails of messages, which cannot always go around them.
void ClusterPainter::drawCards(QPainter& painter, const Picture& picture)
{
    using enum ColorRole;
    for (const FrameShape& frame : picture.frames)
        drawFrameTitle(painter, frame, picture.typeScale);
    for (const PairShape& pair : picture.pairs)
        stampOn(painter, {pair.words, pair.room, FontRole::Small, pair.label.hasFault ? Fault : TextMuted},
                m_theme.color(Canvas), picture.typeScale);
    for (const NodeShape& node : picture.nodes) {
        // A note that had to move away is tied to its node.
        const QRectF near = node.label.adjusted(-12, -12, 12, node.room.height());
        if (!node.noteRoom.isNull() && !near.intersects(node.noteRoom)) {
            painter.setPen(QPen(m_theme.color(Outline), 1));
            painter.drawLine(node.center, node.noteRoom.center());
        }
        drawPlate(painter, {node.note, node.noteRoom, FontRole::Small}, picture.cardScale, Outline, Surface);
    }
    for (const SideShape& side : picture.sides)
        drawPlate(painter, {side.label, side.labelRoom, FontRole::SmallStrong}, picture.cardScale,
                  colorOf(side), side.hasMajority == true ? GoodSoft : FaultSoft);
    for (const Notice& notice : picture.notices) {
        const auto [edge, ground] = notice.kind == Notice::Kind::Violation ? std::pair(Alarm, AlarmSoft)
            : notice.kind == Notice::Kind::Machines                        ? std::pair(Alarm, Raised)
            : notice.kind == Notice::Kind::RulesOff                        ? std::pair(Fault, FaultSoft)
            : notice.kind == Notice::Kind::Neutral                         ? std::pair(Border, Canvas)
                                                                           : std::pair(Accent, Raised);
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
    QString key = QString::number(picture.cardScale);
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
        const QPointF head(card.left() + row * 0.75,
                           card.top() + row * 0.58); // of a person, who stands for the clients
        on.setPen(Qt::NoPen);
        on.setBrush(m_theme.color(ColorRole::Accent));
        on.drawEllipse(head, row * 0.18, row * 0.18);
        on.drawChord(QRectF(head.x() - row * 0.35, head.y() + row * 0.24, row * 0.7, row * 0.62), 0,
                     180 * 16);
        for (const RequestShape& request : picture.requests) {
            write(request.row, Qt::AlignLeft, request.what + u' ' + request.where, FontRole::Small,
                  ColorRole::Text);
            write(request.row, Qt::AlignRight, request.state, FontRole::SmallStrong, colorOf(request));
        }
    });
}

} // namespace ui::picture
