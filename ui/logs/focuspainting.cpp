// SPDX-License-Identifier: MIT
// What the logs show of the focus: a leader's marks, the frames of a check or a count, the notes and the strip.
// Deleted entries are here too, because they lie on top of the grid as well.
#include "ui/logs/logspainter.h"

#include "ui/theme/entryfill.h"

#include <QPainter>

#include <algorithm>

namespace ui::logs {

using Verdict = scene::Overlay::Verdict;

namespace {

constexpr double footerMargin = 12;

ColorRole roleOf(FramedCell::Tone tone)
{
    return tone == FramedCell::Tone::Good ? ColorRole::Good
        : tone == FramedCell::Tone::Open  ? ColorRole::Accent
                                          : ColorRole::Fault;
}

} // namespace

// A deleted entry fades in its cell. If another entry has taken the cell, it fades in the cell's corner.
void LogsPainter::drawOverwritten(const RowShape& row) const
{
    const raft::Index last = row.cells.empty() ? row.foldedTo : row.cells.back().index;
    for (const CellShape& cell : row.overwritten) {
        QRectF struck = cell.rect;
        if (cell.index > last) {
            m_painter.setOpacity(0.5 * row.overwriteStrength);
            drawBody(cell);
        } else {
            const double above = std::min(m_theme.scaled(8), (m_measures.rowHeight - m_measures.cell) / 2);
            const double side =
                std::min({m_theme.scaled(20), 0.42 * m_measures.cellWidth, 0.24 * m_measures.cell + above});
            struck = {cell.rect.right() + 1 - side, cell.rect.top() - above, side, side};
            m_painter.setOpacity(row.overwriteStrength);
            m_painter.setPen(QPen(m_theme.termColor(cell.term.value()), 1.2));
            m_painter.setBrush(entryFill(m_theme, cell.term.value()));
            m_painter.drawRoundedRect(struck, 3, 3);
            m_painter.setPen(m_theme.termFillText(cell.term.value()));
            m_painter.setFont(termFont(m_theme, 0.75 * side));
            if (side >= m_theme.scaled(12)
                && m_painter.fontMetrics().horizontalAdvance(text::of(cell.term)) <= side)
                m_painter.drawText(struck, Qt::AlignCenter | Qt::TextDontClip, text::of(cell.term));
        }
        m_painter.setOpacity(row.overwriteStrength);
        m_painter.setPen(QPen(m_theme.color(ColorRole::Fault), 1.4, Qt::SolidLine, Qt::RoundCap));
        m_painter.drawLine(struck.bottomLeft() + QPointF(1, -1), struck.topRight() + QPointF(-1, 1));
    }
    m_painter.setOpacity(1);
}

void LogsPainter::drawFrame(const FramedCell& frame) const
{
    const double corner = m_theme.size(SizeRole::RadiusSmall) + 2;
    m_painter.setPen(QPen(m_theme.color(roleOf(frame.tone)), m_theme.scaled(2)));
    m_painter.setBrush(Qt::NoBrush);
    m_painter.drawRoundedRect(frame.rect.adjusted(-2, -2, 2, 2), corner, corner);
}

// They stand under their cells, and the note under the rows names them.
void LogsPainter::drawMarks(const RowShape& row) const
{
    const double side =
        std::clamp(0.6 * (m_measures.rowHeight - m_measures.cell), 6.0, std::max(6.0, m_theme.scaled(10)));
    const double top = m_measures.cellTop(row.top) + m_measures.cell - side / 4;
    m_painter.setPen(QPen(m_theme.color(ColorRole::Surface), 1));
    m_painter.setBrush(m_theme.color(ColorRole::Text));
    if (row.match)
        m_painter.drawEllipse(QRectF(*row.match - side / 2, top, side, side));
    if (row.next)
        m_painter.drawPolygon(QPolygonF{{{*row.next, top - 1},
                                         {*row.next - 0.7 * side, top + side},
                                         {*row.next + 0.7 * side, top + side}}});
}

// Words that are too long get a smaller type.
void LogsPainter::drawLine(const QRectF& line, const QString& words, FontRole font, ColorRole color) const
{
    constexpr int smallestType = 7;
    QFont fitted = m_theme.font(font);
    while (fitted.pixelSize() > smallestType && QFontMetricsF(fitted).horizontalAdvance(words) > line.width())
        fitted.setPixelSize(fitted.pixelSize() - 1);
    m_painter.setFont(fitted);
    m_painter.setPen(m_theme.color(color));
    m_painter.drawText(line, Qt::AlignVCenter | Qt::TextDontClip,
                       QFontMetricsF(fitted).elidedText(words, Qt::ElideRight, line.width() + 1));
}

// Each check stands under its cell: a sign, and its words if the scene has a label left for them.
void LogsPainter::drawChecks(const StripShape& strip) const
{
    using raft::position::Fate;
    const QRectF line(footerMargin, strip.top + m_measures.line + m_measures.rowHeight - 2,
                      m_size.width() - footerMargin - 2, m_measures.line);
    const double side = 0.7 * m_measures.line;
    std::vector<QRectF> taken;
    const auto draw = [&](const QRectF& cell, const QString& words, Fate sign, ColorRole color,
                          bool leansLeft) {
        const double whole =
            side + 4 + QFontMetricsF(m_theme.font(FontRole::SmallStrong)).horizontalAdvance(words) + 1;
        const double overhang = leansLeft ? std::max(0.0, whole - cell.width()) / 2 : 0;
        QRectF room = placeLabel(words.isEmpty() ? side : whole, cell.center().x() - overhang, line, taken);
        if (room.isEmpty())
            room = placeLabel(side, cell.center().x(), line, taken);
        if (room.isEmpty())
            return;
        taken.push_back(room.adjusted(-4, 0, 4, 0));
        drawBadge(m_painter, m_theme, {room.left(), room.center().y() - side / 2, side, side},
                  m_theme.color(color), sign);
        if (room.width() > side)
            drawLine(room.adjusted(side + 4, 0, 0, 0), words, FontRole::SmallStrong, color);
    };
    const Verdict verdict = strip.words.request.verdict;
    const QRectF checked =
        strip.previous ? strip.previous->rect : QRectF(m_measures.labelWidth, 0, m_measures.cellWidth, 0);
    if (verdict == Verdict::Open && strip.previous)
        draw(checked, strip.words.check, Fate::Open, ColorRole::Accent, false);
    else if (verdict == Verdict::Match && strip.previous)
        draw(checked, strip.words.check, Fate::Safe, ColorRole::Good, !strip.conflict.isNull());
    else if (verdict == Verdict::Mismatch || verdict == Verdict::OldTerm)
        draw(checked, strip.words.check, Fate::Doomed, ColorRole::Fault, false);
    if (!strip.conflict.isNull())
        draw(strip.conflict, strip.words.conflict, Fate::Doomed, ColorRole::Fault, false);
}

void LogsPainter::drawStrip(const StripShape& strip) const
{
    const QRectF title(footerMargin, strip.top + 2, m_size.width() - 2 * footerMargin, m_measures.line);
    m_painter.fillRect(QRectF(title.left(), strip.top, title.width(), 1), m_theme.color(ColorRole::Border));
    drawLine(title, strip.words.title, FontRole::BodyStrong, ColorRole::Text);
    m_painter.save();
    m_painter.setClipRect(QRectF(QPointF(m_measures.labelWidth - 3, 0), m_size), Qt::IntersectClip);
    const Verdict verdict = strip.words.request.verdict;
    if (strip.previous) { // It is hollow, because the message names this entry and does not carry it.
        drawFrame({strip.previous->rect.adjusted(2, 2, -2, -2), toneOf(verdict)});
        drawWords(*strip.previous, m_theme.color(ColorRole::Text));
    }
    if (toneOf(verdict) == FramedCell::Tone::Bad)
        m_painter.setOpacity(0.5);
    for (const CellShape& cell : strip.entries)
        drawCell(cell);
    m_painter.restore();
    drawChecks(strip);
}

void LogsPainter::drawFooter(const Layout& layout) const
{
    QRectF line(footerMargin, layout.footerTop, m_size.width() - footerMargin - 4, m_measures.line);
    for (const scene::LogNote& note : layout.notes) {
        using enum scene::LogNote::Kind;
        drawLine(line, note.words, note.kind == Progress ? FontRole::Small : FontRole::SmallStrong,
                 note.kind == Progress    ? ColorRole::Text
                     : note.kind == Count ? ColorRole::Accent
                                          : ColorRole::Fault);
        line.translate(0, m_measures.line);
    }
    if (layout.strip)
        drawStrip(*layout.strip);
}

} // namespace ui::logs
