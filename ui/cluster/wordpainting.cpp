// SPDX-License-Identifier: MIT
// What is told beside a node: its name, its role and its log.
#include "raftcore/analysis/narration/text.h"
#include "ui/cluster/clusterpainter.h"
#include "ui/theme/entryfill.h"

#include <QPainter>

#include <cmath>

namespace ui::picture {

// Words and cells cost the most and change the least: they are drawn anew when they say something else.
void ClusterPainter::drawKeptWords(QPainter& painter, const NodeShape& node, const Picture& picture, const Highlight& highlight)
{
    const auto isHere = [&node](const Subject& subject) {
        const auto* entry = std::get_if<EntryRef>(&subject);
        return entry && entry->node == node.id;
    };
    if (m_shapesOnly || picture.contents || isHere(highlight.hovered) || isHere(highlight.selected)) {
        drawLabel(painter, node, picture.roles);
        drawLog(painter, node, highlight);
        return;
    }
    const double overhang = m_theme.scaled(24); // large type may stand out of its room
    const QRectF room = node.label.united(node.logRect).united(node.counter).adjusted(-overhang, -4, overhang, 8);
    if (!isExposed(room.adjusted(-1, -1, 2, 2)))
        return;
    const QPointF corner(std::floor(room.left()), std::floor(room.top()));
    Words words{node.label.topLeft() - corner, room.size(), node.side, node.words, {node.hasOwnSettings, node.isImpaired, node.isDiskKnown, picture.roles, node.showsTerm}, node.hiddenEntries, {}};
    words.cells.reserve(node.log.size());
    for (const Cell& cell : node.log)
        words.cells.emplace_back(cell.index, cell.term, cell.committed, cell.durable, cell.inferred);
    auto& [drawnFrom, pixmap] = m_words[node.id];
    if (pixmap.isNull() || drawnFrom != words) {
        drawnFrom = std::move(words);
        pixmap = QPixmap((QSizeF(room.width() + 1, room.height() + 1) * m_spriteRatio).toSize());
        pixmap.setDevicePixelRatio(m_spriteRatio);
        pixmap.fill(Qt::transparent);
        QPainter inner(&pixmap);
        inner.setRenderHint(QPainter::Antialiasing);
        inner.translate(-corner);
        drawLabel(inner, node, picture.roles);
        drawLog(inner, node, {});
    }
    painter.drawPixmap(corner, pixmap);
}

// The asterisk refers to the badge that lists the node's own settings.
QString ClusterPainter::markedName(const NodeShape& node)
{
    return text::of(node.id) + QLatin1String(node.hasOwnSettings ? "*" : "") + (node.isImpaired ? QStringLiteral(" ⚠") : QString());
}

void ClusterPainter::drawLabel(QPainter& painter, const NodeShape& node, bool withRole) const
{
    const QFont name = m_theme.font(FontRole::NodeName), small = m_theme.font(FontRole::Small);
    const double share = withRole ? 0.54 : 1.0;
    const QRectF upper(node.label.left(), node.label.top(), node.label.width(), node.label.height() * share);
    const QRectF lower(node.label.left(), upper.bottom(), node.label.width(), node.label.height() - upper.height());
    const Qt::Alignment align = Qt::AlignVCenter
                                | (node.side == LabelSide::Left ? Qt::AlignRight
                                   : isRight(node.side)         ? Qt::AlignLeft
                                                                : Qt::AlignHCenter);
    painter.setFont(name);
    painter.setPen(m_theme.color(node.isImpaired ? ColorRole::Fault : ColorRole::Text));
    drawWords(painter, upper, align, markedName(node));
    if (!withRole)
        return;
    painter.setFont(small);
    painter.setPen(m_theme.color(node.words.isTroubled ? ColorRole::Fault : ColorRole::TextMuted));
    drawWords(painter, lower, align, node.words.tally.isEmpty() ? node.words.status : node.words.tally);
}

// On a breath of the ground's colour, so that no line runs through the words. In large type they may stand out of their room, but are
// whole.
void ClusterPainter::drawWords(QPainter& painter, const QRectF& room, Qt::Alignment align, const QString& words) const
{
    const int flags = static_cast<int>(align) | Qt::TextDontClip;
    const QRectF tight = painter.boundingRect(room, flags, words);
    const QPen pen = painter.pen();
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.color(ColorRole::Canvas, 0.72));
    painter.drawRoundedRect(tight.adjusted(-4, 1, 4, -1), 5, 5);
    painter.setPen(pen);
    painter.drawText(room, flags, words);
}

void ClusterPainter::stampWords(QPainter& painter, QRectF room, const QString& words, FontRole font, ColorRole color)
{
    room.moveTopLeft(room.topLeft().toPoint()); // so that words that move keep their stamp
    const QString key = words + QChar(static_cast<int>(font)) + QChar(static_cast<int>(color));
    stamp(painter, key, {room.topLeft() - QPointF(6, 1), (room.size() + QSizeF(12, 2)).toSize()}, [&](QPainter& on) {
        on.setFont(m_theme.font(font));
        on.setPen(m_theme.color(color));
        drawWords(on, room, Qt::AlignCenter, words);
    });
}

void ClusterPainter::drawCell(QPainter& painter, const Cell& cell, bool showsTerm) const
{
    const QColor color = m_theme.termColor(cell.term.value());
    const double corner = cell.entry ? 4 : cell.showsTerm ? 3 : 1.6;
    if (cell.committed) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(color);
        painter.drawRoundedRect(cell.rect, corner, corner);
    } else {
        QPen dashes(color, cell.showsTerm ? 1.6 : 1.2, Qt::CustomDashLine);
        dashes.setDashPattern({1.6, 1.4});
        painter.setPen(cell.inferred ? QPen(color, 1.2) : dashes);
        painter.setBrush(cell.durable ? QBrush(entryFill(m_theme, cell.term.value())) : QBrush(m_theme.color(ColorRole::Canvas)));
        painter.drawRoundedRect(cell.rect.adjusted(0.6, 0.6, -0.6, -0.6), corner, corner);
        if (!cell.durable)
            painter.fillRect(cell.rect.adjusted(1, 1, -1, -1), QBrush(cell.showsTerm ? mixed(color, m_theme.color(ColorRole::Canvas), 0.4) : color, Qt::BDiagPattern));
    }
    constexpr std::uint64_t highestFitting = 999;
    if (cell.entry) {
        drawContents(painter, cell);
    } else if (cell.showsTerm && showsTerm && cell.term.value() <= highestFitting) {
        QFont font = m_theme.font(FontRole::SmallStrong);
        font.setPixelSize(static_cast<int>(cell.rect.height() * (cell.term.value() > 99 ? 0.48 : 0.66)));
        painter.setFont(font);
        painter.setPen(cell.committed ? m_theme.termText(cell.term.value()) : m_theme.termFillText(cell.term.value()));
        painter.drawText(cell.rect, Qt::AlignCenter, cell.term.isZero() ? QStringLiteral("?") : QString(text::of(cell.term)));
    }
}

// Index and term above, what it holds below.
void ClusterPainter::drawContents(QPainter& painter, const Cell& cell) const
{
    const QRectF room = cell.rect.adjusted(4, 1, -3, -1);
    const QColor ink = cell.committed ? m_theme.termText(cell.term.value()) : m_theme.termFillText(cell.term.value());
    if (!cell.durable) { // stripes are no ground for words
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_theme.color(ColorRole::Canvas, 0.8));
        painter.drawRoundedRect(room, 2, 2);
    }
    painter.setPen(ink);
    painter.setFont(m_theme.font(FontRole::Caption));
    const QFontMetricsF metrics(painter.font());
    painter.drawText(room, Qt::AlignTop | Qt::AlignLeft, text::of(cell.index) + QStringLiteral("·") + text::of(cell.term));
    painter.drawText(room, Qt::AlignBottom | Qt::AlignLeft, metrics.elidedText(scene::wordsOf(*cell.entry), Qt::ElideRight, room.width()));
}

// The disk: cells stand above a line, which reaches as far as the log is durable.
void ClusterPainter::drawLog(QPainter& painter, const NodeShape& node, const Highlight& highlight) const
{
    if (node.log.empty())
        return;
    double durableEnd = node.logRect.left();
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.color(ColorRole::Canvas, 0.72));
    painter.drawRoundedRect(node.logRect.adjusted(-3, -2, 3, 5), 3, 3);
    for (const Cell& cell : node.log) {
        const bool hot = highlight.hovered == Subject(EntryRef{node.id, cell.index}) || highlight.selected == Subject(EntryRef{node.id, cell.index});
        drawCell(painter, cell, node.showsTerm);
        if (hot) {
            painter.setPen(QPen(m_theme.color(ColorRole::Focus), 1.4));
            painter.setBrush(Qt::NoBrush);
            painter.drawRoundedRect(cell.rect.adjusted(-2, -2, 2, 2), 2, 2);
        }
        if (cell.durable)
            durableEnd = cell.rect.right();
    }
    const double y = node.logRect.bottom() + 2.5;
    painter.setPen(QPen(m_theme.color(ColorRole::TextFaint), 1.4));
    if (node.isDiskKnown && durableEnd > node.logRect.left())
        painter.drawLine(QPointF(node.logRect.left(), y), QPointF(durableEnd, y));
    if (node.hiddenEntries > 0) {
        painter.setFont(m_theme.font(FontRole::Caption));
        painter.setPen(m_theme.color(ColorRole::TextFaint));
        drawWords(painter, node.counter, (isRight(node.side) ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter, QStringLiteral("+%1").arg(text::of(node.hiddenEntries)));
    }
}

} // namespace ui::picture
