// SPDX-License-Identifier: MIT
// What the logs show of replication: requests, overwritten entries, counts, and the marks of the three indexes.
#include "ui/logs/logspainter.h"

#include "raftcore/analysis/narration/scene.h"
#include "ui/theme/entryfill.h"

#include <QPainter>

#include <algorithm>
#include <array>

namespace ui::logs {

using Verdict = scene::Overlay::Verdict;

namespace {

constexpr double frameMargin = 2;
constexpr std::array signNames{"matchIndex", "nextIndex", "commitIndex"};

ColorRole roleOf(Verdict verdict)
{
    return verdict == Verdict::Match ? ColorRole::Good
        : verdict == Verdict::Open   ? ColorRole::Accent
                                     : ColorRole::Fault;
}

QRectF framed(const QRectF& rect)
{
    return rect.adjusted(-frameMargin, -frameMargin, frameMargin, frameMargin);
}

QRectF roomOfCells(const RowShape& row)
{
    return row.cells.empty() ? row.fold : row.cells.front().rect | row.cells.back().rect | row.fold;
}

// Without room below it, the row shows only the new entries, so the words name the old terms.
QString overwrittenWords(const RowShape& row, bool namesTerms)
{
    constexpr std::size_t maxNamed = 4;
    QString words =
        scene::removedWord(!row.cells.empty() && row.cells.back().index >= row.overwritten.front().index);
    for (std::size_t i = 0; namesTerms && i < std::min(row.overwritten.size(), maxNamed + 1); ++i)
        words += QLatin1String(i == 0 ? ": " : " ")
            + QString(i < maxNamed ? text::of(row.overwritten[i].term) : Text("…"));
    return words;
}

} // namespace

double LogsPainter::useLabelFont(double height, const QString& words) const
{
    QFont font = m_theme.font(FontRole::BodyStrong);
    font.setPixelSize(std::clamp(static_cast<int>(0.8 * height), 1, font.pixelSize()));
    m_painter.setFont(font);
    return QFontMetricsF(font).horizontalAdvance(words) + 0.5 * font.pixelSize();
}

void LogsPainter::drawLane(const RowShape& row) const
{
    const bool hasLane = m_measures.lane > 0;
    const double left = hasLane ? 4 : m_measures.labelWidth;
    const QRectF line(left, hasLane ? row.top + frameMargin : m_measures.cellTop(row.top),
                      m_size.width() - left - 2,
                      hasLane ? m_measures.lane - 3 * frameMargin : m_measures.cell);
    m_painter.save();
    m_painter.setClipRect(QRectF(QPointF(m_measures.labelWidth - m_measures.type, 0), m_size),
                          Qt::IntersectClip);
    const QRectF overlay = drawOverlay(row);
    m_painter.restore();
    std::vector taken{overlay};
    const auto place = [&](const QString& words, double x) {
        return placeLabel(useLabelFont(line.height(), words), x, line, taken);
    };
    const auto write = [&](const QRectF& box, const QString& words, ColorRole ink, const QBrush& ground) {
        if (box.isEmpty())
            return;
        taken.push_back(box);
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(ground);
        m_painter.drawRoundedRect(box, 4, 4);
        m_painter.setPen(m_theme.color(ink));
        m_painter.drawText(box, Qt::AlignCenter | Qt::TextDontClip, words);
    };
    if (row.overlay && hasLane)
        write(place(row.overlay->words, overlay.left()), row.overlay->words, roleOf(row.overlay->verdict),
              {});
    if (!hasLane)
        taken.push_back(roomOfCells(row));
    // If only one count fits, it is the one that can lead to a commit.
    for (auto each = row.counts.rbegin(); each != row.counts.rend(); ++each) {
        const double x = each->x;
        const double aside =
            each + 1 != row.counts.rend() ? useLabelFont(line.height(), each->count.words) / 2 - 8 : 0;
        const QRectF box = place(each->count.words, x + aside); // The other one stands to its left.
        if (x < m_measures.labelWidth || (hasLane && (x < box.left() || x > box.right())))
            continue;
        write(box, each->count.words, ColorRole::Text,
              m_theme.color(each->count.isBlocked ? ColorRole::FaultSoft : ColorRole::AccentSoft));
        if (hasLane) {
            m_painter.setPen(Qt::NoPen);
            m_painter.setBrush(m_theme.color(ColorRole::Text));
            m_painter.drawPolygon(QPolygonF{{QPointF(x - 5, line.bottom()), QPointF(x + 5, line.bottom()),
                                             QPointF(x, line.bottom() + 6)}});
        }
    }
}

void LogsPainter::drawLaneCell(const CellShape& cell, const QColor& fill, const QColor& ink) const
{
    const double corner = std::min(m_theme.size(SizeRole::RadiusSmall), m_measures.cellWidth / 4);
    m_painter.setPen(QPen(cell.entry ? ink : m_theme.termColor(cell.term.value()), 1.2));
    m_painter.setBrush(fill);
    m_painter.drawRoundedRect(cell.rect.adjusted(0.6, 0.6, -0.6, -0.6), corner, corner);
    if (!m_measures.hasTerms())
        return;
    QFont font = m_theme.font(FontRole::LogCell);
    font.setPixelSize(static_cast<int>(std::min(m_measures.loneType(), 0.9 * cell.rect.height())));
    QString words = text::of(cell.term);
    if (cell.entry && m_measures.hasCommands() && !scene::wordsOf(*cell.entry).isEmpty()) {
        font = m_theme.font(FontRole::SmallStrong);
        const QFontMetricsF metrics(font);
        words += QStringLiteral(" · ");
        words += commandIn(scene::wordsOf(*cell.entry), metrics,
                           cell.rect.width() - metrics.horizontalAdvance(words) - 4);
    }
    m_painter.setFont(font);
    m_painter.setPen(ink);
    m_painter.drawText(cell.rect, Qt::AlignCenter | Qt::TextDontClip, words);
}

// The request's cell at prevLogIndex and the follower's cell below it share a frame, because the check compares them.
QRectF LogsPainter::drawOverlay(const RowShape& row) const
{
    if (!row.overlay)
        return {};
    const OverlayShape& overlay = *row.overlay;
    const auto drawCarried = [this](const CellShape& cell) {
        if (m_measures.lane > 0)
            drawLaneCell(cell, entryFill(m_theme, cell.term.value()),
                         m_theme.termFillText(cell.term.value()));
    };
    QRectF whole;
    if (!overlay.entries.empty()) {
        whole = framed(overlay.entries.front().rect | overlay.entries.back().rect);
        m_painter.setOpacity(roleOf(overlay.verdict) == ColorRole::Fault ? 0.5 : 1);
        m_painter.setPen(QPen(m_theme.color(roleOf(overlay.verdict)), 1.5));
        m_painter.setBrush(Qt::NoBrush);
        m_painter.drawRoundedRect(whole, 5, 5);
        std::ranges::for_each(overlay.entries, drawCarried);
        m_painter.setOpacity(1);
    }
    if (overlay.previous) {
        drawCarried(*overlay.previous);
        QRectF compared = overlay.previous->rect;
        if (overlay.verdict != Verdict::OldTerm)
            compared.setBottom(m_measures.cellTop(row.top) + m_measures.cell);
        whole |= drawVerdict(compared.adjusted(-1, -1, 1, 1), overlay.verdict);
    }
    return whole;
}

QRectF LogsPainter::drawVerdict(const QRectF& compared, Verdict verdict) const
{
    const QColor color = m_theme.color(roleOf(verdict));
    m_painter.setPen(QPen(color, m_theme.scaled(2.2)));
    m_painter.setBrush(Qt::NoBrush);
    m_painter.drawRoundedRect(compared, 4, 4);
    const bool hasLane = m_measures.lane > 0;
    const double side = hasLane ? 0.8 * m_measures.lane : 0.6 * m_measures.cell;
    const QRectF disc(compared.left() - (hasLane ? side : side / 2), compared.top() - (hasLane ? 0 : 2), side,
                      side);
    using raft::position::Fate;
    m_painter.save();
    m_painter.setClipping(false);
    drawBadge(m_painter, m_theme, disc, color,
              verdict == Verdict::Match      ? Fate::Safe
                  : verdict == Verdict::Open ? Fate::Open
                                             : Fate::Doomed);
    m_painter.restore();
    return compared | disc;
}

// Entries arrive from above, and drop out below. The stroke through each spares its term.
QRectF LogsPainter::drawOverwritten(const RowShape& row) const
{
    if (row.overwritten.empty())
        return {};
    const QColor fault = m_theme.color(ColorRole::Fault);
    const QRectF old = row.overwritten.front().rect | row.overwritten.back().rect;
    const bool areBelow = m_measures.namesMarks;
    m_painter.save();
    m_painter.setClipRect(QRectF(QPointF(m_measures.labelWidth, 0), m_size), Qt::IntersectClip);
    m_painter.setOpacity(row.overwriteStrength);
    m_painter.setPen(QPen(fault, 2));
    m_painter.setBrush(Qt::NoBrush);
    if (areBelow) {
        for (const CellShape& cell : row.overwritten) {
            drawLaneCell(cell, m_theme.color(ColorRole::FaultSoft), fault);
            const QPointF stroke(std::min(6.0, cell.rect.width() / 4), 0);
            const QPointF left(cell.rect.left(), cell.rect.center().y());
            const QPointF right(cell.rect.right(), cell.rect.center().y());
            m_painter.drawLines(QList<QLineF>{{left, left + stroke}, {right - stroke, right}});
        }
    } else {
        m_painter.drawRoundedRect(old, 4, 4);
    }
    const QRectF line(m_measures.labelWidth, old.top(), m_size.width() - m_measures.labelWidth - 2,
                      old.height());
    const QString words = overwrittenWords(row, !areBelow);
    const QRectF label = placeLabel(useLabelFont(line.height(), words), old.right(), line,
                                    {areBelow ? old : old | roomOfCells(row)});
    if (!label.isEmpty())
        m_painter.drawText(label, Qt::AlignCenter | Qt::TextDontClip, words);
    m_painter.restore();
    return areBelow ? old | label : QRectF();
}

QColor LogsPainter::colorOf(Sign sign) const
{
    return m_theme.color(sign == Sign::Match      ? ColorRole::Good
                             : sign == Sign::Next ? ColorRole::Accent
                                                  : ColorRole::Text);
}

void LogsPainter::drawSign(Sign sign, const QRectF& box) const
{
    m_painter.setPen(Qt::NoPen);
    m_painter.setBrush(colorOf(sign));
    if (sign == Sign::Next)
        m_painter.drawPolygon(
            QPolygonF{{QPointF(box.center().x(), box.top()), box.bottomLeft(), box.bottomRight()}});
    else if (sign == Sign::Match)
        m_painter.drawEllipse(box.center(), box.height() / 2, box.height() / 2);
    else
        m_painter.drawRect(
            QRectF(box.center().x() - m_theme.scaled(1.5), box.top(), m_theme.scaled(3), box.height()));
}

// Each node has a bar at its commitIndex. Only a leader's is named, because the others merely follow it.
void LogsPainter::drawMarks(const RowShape& row) const
{
    const double top = m_measures.cellTop(row.top);
    const double height = m_measures.lane > 0 ? m_measures.strip : m_measures.rowHeight - m_measures.cell;
    const QRectF line(4, top + m_measures.cell + 1, m_size.width() - 6, height);
    const double side =
        m_measures.namesMarks ? 0.75 * height : std::max(7.0, std::min(height + 1, m_measures.type));
    std::array marks{std::pair(Sign::Next, row.next), std::pair(Sign::Match, row.match),
                     std::pair(Sign::Commit, row.commit)};
    const auto placeOf = [&](Sign sign, const IndexMark& mark) {
        return mark.x + (sign == Sign::Commit ? m_measures.pitch() / 2 : 0);
    };
    const QRectF deleted = drawOverwritten(row);
    std::vector taken{deleted};
    for (const auto& [sign, mark] : marks) {
        if (!mark || mark->x < m_measures.labelWidth || mark->x > m_size.width())
            continue;
        const double x = placeOf(sign, *mark);
        const bool isBar = sign == Sign::Commit;
        const bool reachesLine = !isBar || (row.claimsToLead && m_measures.namesMarks);
        const QRectF box = isBar
            ? QRectF(x - 1, top - 1, 2, m_measures.cell + (reachesLine ? height : 2))
            : QRectF(x - 0.6 * side, line.center().y() - side / 2 - (m_measures.namesMarks ? 0 : 3),
                     1.2 * side, side);
        if (!isBar && box.intersects(deleted))
            continue;
        drawSign(sign, box);
        if (reachesLine)
            taken.push_back(box);
    }
    const bool isPointedAt = m_marked.node == row.node || m_marked.hovered == Subject(NodeRef{row.node});
    if (!m_measures.namesMarks || !deleted.isEmpty() || !(row.namesProgress || isPointedAt))
        return;
    // The name of nextIndex belongs to the right of its mark. Without room there, it must not take the place of the other.
    if (row.next
        && row.next->x + side + useLabelFont(height, "nextIndex " + text::of(row.next->index)) > line.right())
        std::swap(marks[0], marks[1]);
    for (const auto& [sign, mark] : marks) {
        if (!mark || (sign == Sign::Commit && !row.claimsToLead))
            continue;
        const QString words =
            Text("%1 %2").arg(signNames.at(static_cast<std::size_t>(sign)), text::of(mark->index));
        const double x = std::clamp(placeOf(sign, *mark), line.left(), std::max(line.left(), line.right()));
        // A smaller name beside its mark is clearer than a large one elsewhere.
        constexpr double lowestLine = 13;
        QRectF box;
        for (const double share : {1.0, 0.88, 0.76, 0.64, 1.0}) {
            box = placeLabel(useLabelFont(std::max(lowestLine, share * height), words),
                             x + (sign == Sign::Next ? side : -side), line, taken);
            if (!box.isEmpty() && x > box.left() - 1.2 * side && x < box.right() + 1.2 * side)
                break;
        }
        taken.push_back(box);
        m_painter.setPen(colorOf(sign));
        if (!box.isEmpty())
            m_painter.drawText(box, Qt::AlignCenter | Qt::TextDontClip, words);
    }
}

void LogsPainter::drawKey(const Layout& layout) const
{
    if (m_measures.key <= 0
        || std::ranges::none_of(layout.rows, [](const RowShape& row) { return row.commit.has_value(); }))
        return;
    constexpr double widthInLines = 18; // of the three names with their signs
    const double height = std::min(m_measures.key, m_size.width() / widthInLines);
    QRectF box(8, layout.rows.back().top + m_measures.rowHeight, 0, height);
    for (const Sign sign : {Sign::Commit, Sign::Match, Sign::Next}) {
        drawSign(sign, QRectF(box.right(), box.top() + 0.2 * height, 0.7 * height, 0.6 * height));
        const QString name = QString::fromLatin1(signNames.at(static_cast<std::size_t>(sign)));
        box = QRectF(box.right() + 0.8 * height, box.top(), useLabelFont(0.9 * height, name) + 0.4 * height,
                     height);
        m_painter.setPen(colorOf(sign));
        m_painter.drawText(box, Qt::AlignVCenter | Qt::TextDontClip, name);
    }
}

} // namespace ui::logs
