// SPDX-License-Identifier: MIT
#include "ui/logs/logspainter.h"

#include "raftcore/analysis/narration/scene.h"
#include "ui/theme/entryfill.h"
#include "ui/theme/icons.h"
#include "ui/theme/subscript.h"

#include <QCoreApplication>
#include <QPainter>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <climits>
#include <cmath>
#include <utility>

namespace ui::logs {

namespace {

struct Tr {
    Q_DECLARE_TR_FUNCTIONS(ui::LogsView)
};

// 1, 2, 5, 10, 20 …, not below: every so many columns have a number.
std::uint64_t roundStep(double atLeast)
{
    std::uint64_t step = 1;
    for (int i = 0; static_cast<double>(step) < atLeast; ++i)
        step = i % 3 == 1 ? step / 2 * 5 : step * 2;
    return step;
}

} // namespace

Measures measuresOf(const Theme& theme, int zoom)
{
    Measures measures;
    measures.cell = theme.size(SizeRole::LogCell);
    measures.cellWidth = std::round(measures.cell * std::pow(1.4, std::clamp(zoom, narrowestZoom, widestZoom)));
    measures.gap = std::max(zoom < -2 ? 1.0 : 2.0, std::min(measures.cell, measures.cellWidth) * 0.08);
    measures.rowHeight = measures.cell + theme.scaled(14);
    measures.headerHeight = theme.scaled(22);
    measures.labelWidth = theme.scaled(50);
    measures.type = theme.font(FontRole::LogCell).pixelSize();
    return measures;
}

Measures fitted(const Measures& measures, std::size_t rows, double height)
{
    const double smallest = rows <= fewRows ? 0.3 : 0.6;
    const double share = std::max(smallest, (height - measures.headerHeight) / std::max(1.0, static_cast<double>(rows) * measures.rowHeight));
    if (share >= 1)
        return measures;
    // Down to what the line of the disk needs, the room between the rows shrinks with them.
    const double between = (measures.rowHeight - measures.cell) * std::max(0.42, share);
    Measures smaller = measures;
    smaller.rowHeight = std::floor(measures.rowHeight * share);
    smaller.cell = std::floor(measures.rowHeight * share - between);
    smaller.cellWidth = std::floor(measures.cellWidth * smaller.cell / measures.cell);
    return smaller;
}

Measures fittedWithLanes(const Measures& measures, std::size_t rows, double height)
{
    constexpr double lowestNamed = 58, lowestWithLane = 42, lowestWithKey = 20; // rows, in pixels: below these, a type is too small
    const double key = std::round(1.6 * measures.type);
    const auto rowIn = [&](double room) { return std::floor((room - measures.headerHeight) / std::max(1.0, static_cast<double>(rows))); };
    if (rowIn(height - key) < lowestWithKey)
        return fitted(measures, rows, height);
    Measures made = fitted(measures, rows, height - key);
    made.namesMarks = rowIn(height) >= std::max(lowestNamed, 3.8 * measures.type);
    made.key = made.namesMarks ? 0 : key;
    const double row = std::min(rowIn(height - made.key), std::round(2.7 * measures.cell));
    if (row < lowestWithLane)
        return made;
    made.rowHeight = row;
    made.strip = std::round(row * (made.namesMarks ? 0.26 : 0.17));
    made.lane = std::round(0.46 * (row - made.strip));
    made.cell = row - made.strip - made.lane;
    made.cellWidth = measures.cellWidth;
    made.type = std::min(measures.type, std::floor(0.8 * made.cell));
    return made;
}

Measures grown(const Measures& measures, int zoom, std::size_t rows, raft::Index last, QSizeF room, double commandWidth)
{
    constexpr double markColumn = 0.6; // for the mark of nextIndex
    const double factor = std::pow(1.4, std::clamp(zoom, narrowestZoom, widestZoom));
    const double usual = measures.cellWidth / factor;
    const double between = measures.rowHeight - measures.cell;
    const double height = (room.height() - measures.headerHeight - measures.key) / std::max(1.0, static_cast<double>(rows)) - between;
    const auto widthOf = [&](double columns) { return std::floor((room.width() - measures.labelWidth - 6) / columns - measures.gap); };
    // The cells change their size only at these lengths, not with every entry, unless that would cut a command.
    constexpr std::array steps{4, 6, 9, 13, 18, 24};
    const auto* const columns = std::ranges::find_if(steps, [last](int step) { return std::cmp_greater(step, last.value()); });
    const double beside = height >= 2.7 * measures.type ? 0.6 * measures.type : 1.7 * measures.type; // the term, and margins
    const double needed = commandWidth > 0 ? commandWidth + beside : 0;
    const double stepped = columns == steps.end() ? 0 : std::min(widthOf(*columns), 9 * measures.type);
    const double fitting = std::max(stepped, std::min(needed, widthOf(static_cast<double>(last.value()) + markColumn)));
    if (fitting < std::min(0.7 * usual, 1.3 * measures.type))
        return measures;
    Measures larger = measures;
    larger.emptyColumns = markColumn;
    larger.cellWidth = std::round(fitting * factor);
    larger.cell = std::max(measures.cell, std::floor(std::min({height, larger.cellWidth, 1.8 * measures.cell})));
    larger.rowHeight = larger.cell + between;
    larger.type = std::round(measures.type * std::sqrt(larger.cell / measures.cell));
    return larger;
}

QString commandIn(const QString& command, const QFontMetricsF& metrics, double width)
{
    static const QRegularExpression assignment(QStringLiteral(R"(^set (\S+) )")); // "set x 3" is "x←3" in the paper
    if (metrics.horizontalAdvance(command) <= width)
        return command;
    return metrics.elidedText(QString(command).replace(assignment, QStringLiteral("\\1←")), Qt::ElideRight, width);
}

void drawFate(QPainter& painter, const Theme& theme, const QRectF& cell, raft::position::Fate fate)
{
    using raft::position::Fate;
    if (fate == Fate::Undecided)
        return;
    const double side = std::min(theme.scaled(13), 0.6 * std::min(cell.width(), cell.height()));
    const QRectF disc(cell.right() + 3 - side, cell.top() - 3, side, side);
    drawBadge(painter, theme, disc, theme.color(fate == Fate::Safe ? ColorRole::Good : fate == Fate::Open ? ColorRole::Text : ColorRole::Fault), fate);
}

void drawBadge(QPainter& painter, const Theme& theme, const QRectF& disc, const QColor& color, raft::position::Fate fate)
{
    using raft::position::Fate;
    const double side = disc.width();
    const QColor ink = theme.color(ColorRole::Surface);
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawEllipse(disc);
    const auto at = [&disc, side](double x, double y) { return disc.topLeft() + side * QPointF(x, y); };
    painter.setPen(QPen(ink, side / 8, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    if (fate == Fate::Safe) {
        painter.drawPolyline(QPolygonF{{at(0.28, 0.52), at(0.44, 0.68), at(0.72, 0.36)}});
    } else if (fate == Fate::Doomed) {
        painter.drawLines(QList<QLineF>{{at(0.33, 0.33), at(0.67, 0.67)}, {at(0.33, 0.67), at(0.67, 0.33)}});
    } else {
        QFont font = theme.font(FontRole::SmallStrong);
        font.setPixelSize(std::max(1, static_cast<int>(0.85 * side)));
        painter.setFont(font);
        painter.drawText(disc, Qt::AlignCenter | Qt::TextDontClip, QStringLiteral("?"));
    }
}

void LogsPainter::draw(const Layout& layout)
{
    m_painter.fillRect(QRectF(QPointF(), m_size), m_theme.color(ColorRole::Surface));
    m_painter.setRenderHint(QPainter::Antialiasing);
    m_painter.save();
    m_painter.setClipRect(QRectF(0, m_measures.headerHeight, m_size.width(), m_size.height()));
    for (const RowShape& row : layout.rows)
        drawGround(row);
    for (const RowShape& row : layout.rows)
        drawRow(row);
    m_painter.restore();
    drawHeader(layout);
    drawKey(layout);
}

void LogsPainter::drawHeader(const Layout& layout) const
{
    m_painter.save();
    m_painter.setClipRect(QRectF(m_measures.labelWidth, 0, m_size.width(), m_measures.headerHeight));
    m_painter.setFont(m_theme.font(FontRole::MonoSmall));
    m_painter.setPen(m_theme.color(ColorRole::TextFaint));
    const QFontMetricsF metrics(m_painter.font());
    const double widest = metrics.horizontalAdvance(text::of(layout.last)) + 6;
    const std::uint64_t every = roundStep(widest / m_measures.pitch());
    for (const auto& [index, middle] : layout.ticks) {
        const double half = metrics.horizontalAdvance(text::of(index)) / 2;
        const bool fits = middle - half >= m_measures.labelWidth && middle + half + 3 <= m_size.width(); // and does not touch the edge
        if (fits && index.value() % every == 0)
            m_painter.drawText(QRectF(middle - widest, 0, 2 * widest, m_measures.headerHeight), Qt::AlignCenter, text::of(index));
    }
    m_painter.restore();
}

// Behind all rows: the marks of one reach into the next.
void LogsPainter::drawGround(const RowShape& row) const
{
    const double height = m_measures.rowHeight;
    const Subject me = NodeRef{row.node};
    if (m_measures.namesMarks) // It shows to which row a lane or a strip belongs.
        m_painter.fillRect(QRectF(0, row.top, m_size.width(), 1), m_theme.color(ColorRole::Grid));
    if (m_marked.node == row.node) {
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(m_theme.color(ColorRole::Selection));
        m_painter.drawRoundedRect(QRectF(2, row.top, m_size.width() - 4, height), 4, 4);
    } else if (m_marked.hovered == me) {
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(m_theme.color(ColorRole::Hover));
        m_painter.drawRoundedRect(QRectF(2, row.top, m_size.width() - 4, height), 4, 4);
    }
}

void LogsPainter::drawRow(const RowShape& row) const
{
    const double height = m_measures.rowHeight;
    if (row.top > m_size.height() || row.top + height < 0)
        return;
    m_painter.save();
    m_painter.setClipRect(QRectF(m_measures.labelWidth, m_measures.headerHeight, m_size.width() - m_measures.labelWidth, m_size.height()),
                        Qt::IntersectClip);
    drawSnapshot(row);
    drawArriving(row);
    drawLag(row);
    for (const CellShape& cell : row.showsRuns ? runsOf(row.cells) : row.cells)
        drawCell(cell);
    for (const CellShape& cell : row.cells)
        drawChoice(cell, row.node);
    for (const CellShape& cell : row.cells) // A mark reaches into the next cell.
        drawFate(m_painter, m_theme, cell.rect, cell.fate);
    // Lines and blocks of a million entries are cut at the edge: to draw what lies beyond it takes longer than all the rest.
    const double durableTo = std::min(row.durableTo, m_size.width() + 2);
    if (durableTo > row.durableFrom) {
        const double y = m_measures.cellTop(row.top) + m_measures.cell + (m_measures.lane > 0 ? 1.5 : 3);
        m_painter.setPen(QPen(m_theme.color(ColorRole::TextFaint), 1.6));
        m_painter.drawLine(QPointF(row.durableFrom, y), QPointF(durableTo, y));
    }
    drawNews(row);
    m_painter.restore();
    drawLane(row);
    drawMarks(row);

    m_painter.setFont(m_theme.font(FontRole::BodyStrong));
    m_painter.setPen(row.isLeader ? m_theme.termColor(row.term.value()) : m_theme.color(row.up ? ColorRole::Text : ColorRole::TextDisabled));
    const QRectF label(12, m_measures.cellTop(row.top) + (m_measures.cell - height) / 2, m_measures.labelWidth - 14, height);
    m_painter.drawText(label, Qt::AlignVCenter | Qt::AlignLeft, text::of(row.node));
    if (row.isLeader) {
        const double size = m_theme.size(SizeRole::IconSmall);
        const double x = label.left() + m_painter.fontMetrics().horizontalAdvance(text::of(row.node)) + 2;
        paintIcon(m_painter, QRectF(x, label.center().y() - size / 2, size, size), QStringLiteral("crown"), m_theme.termColor(row.term.value()));
    }
}

// A snapshot is a block, as in the picture. The entries that the log still keeps lie on it. Its words stay in sight
// however far the log is scrolled.
void LogsPainter::drawSnapshot(const RowShape& row) const
{
    const double corner = m_theme.size(SizeRole::RadiusSmall);
    const double top = m_measures.cellTop(row.top);
    const double rim = row.snapshotTo > row.foldedTo ? 2.5 : 0;
    const QRectF block(QPointF(m_measures.labelWidth - corner, top - rim),
                       QPointF(std::min(row.snapshotEnd, m_size.width() + corner), top + m_measures.cell + rim));
    if (row.snapshotTo.isZero() || block.width() <= corner)
        return;
    m_painter.setPen(Qt::NoPen);
    m_painter.setBrush(m_theme.color(ColorRole::TextMuted));
    m_painter.drawRoundedRect(block, corner, corner);
    const QRectF seen = row.fold.intersected(QRectF(m_measures.labelWidth, row.top, m_size.width() - m_measures.labelWidth, m_measures.rowHeight));
    if (seen.width() <= 0)
        return;
    m_painter.setFont(m_theme.font(FontRole::Small));
    const QString to = text::of(std::uint64_t{row.foldedTo.value()});
    const QString long_ = row.snapshotTo > row.foldedTo    ? Tr::tr("compacted up to %1, snapshot up to %2").arg(to, text::of(std::uint64_t{row.snapshotTo.value()}))
                          : row.foldedTo == raft::Index(1) ? Tr::tr("1 in snapshot")
                                                           : Tr::tr("1–%1 in snapshot").arg(to);
    drawPlate(seen, m_painter.fontMetrics().horizontalAdvance(long_) + 12 < seen.width() ? long_ : Tr::tr("≤ %1").arg(text::of(row.foldedTo)));
}

// Words on what is filled; none where they have no room.
void LogsPainter::drawPlate(const QRectF& seen, const QString& words) const
{
    const double corner = m_theme.size(SizeRole::RadiusSmall);
    const double width = m_painter.fontMetrics().horizontalAdvance(words) + 10;
    if (width > seen.width())
        return;
    const QRectF plate(seen.center().x() - width / 2, seen.center().y() - m_painter.fontMetrics().height() / 2.0 - 1, width, m_painter.fontMetrics().height() + 2);
    m_painter.setBrush(m_theme.color(ColorRole::Sunken));
    m_painter.drawRoundedRect(plate, corner, corner);
    m_painter.setPen(m_theme.color(ColorRole::Text));
    m_painter.drawText(plate, Qt::AlignCenter, words);
}

// How much is here of a snapshot that comes in chunks: in the stretch of it that is in sight.
void LogsPainter::drawArriving(const RowShape& row) const
{
    const QRectF seen = row.arriving ? row.arriving->rect.intersected(QRectF(m_measures.labelWidth, row.top, m_size.width(), m_measures.rowHeight)) : QRectF();
    if (seen.width() <= 0)
        return;
    const double corner = m_theme.size(SizeRole::RadiusSmall);
    m_painter.setPen(Qt::NoPen);
    m_painter.setBrush(m_theme.color(ColorRole::Track));
    m_painter.drawRoundedRect(seen, corner, corner);
    m_painter.setBrush(m_theme.termColor(row.term.value()));
    m_painter.drawRoundedRect(QRectF(seen.topLeft(), QSizeF(seen.width() * row.arriving->share, seen.height())), corner, corner);
    m_painter.setFont(m_theme.font(FontRole::Small));
    drawPlate(seen, Tr::tr("snapshot up to %1: %2%").arg(text::of(row.arriving->to)).arg(std::lround(row.arriving->share * 100)));
}

// A log that ends before what is in view would look wiped.
void LogsPainter::drawLag(const RowShape& row) const
{
    if (!row.lag || row.lag->room.isEmpty())
        return;
    const QString behind = Tr::tr("%Ln entries behind", nullptr, static_cast<int>(std::min<std::uint64_t>(row.lag->entries, INT_MAX)));
    const QString whole = row.lag->last.isZero() ? Tr::tr("empty, %1", "a log; 5 entries behind").arg(behind)
                                                 : Tr::tr("← ends at %1, %2", "a log; 5 entries behind").arg(text::of(row.lag->last), behind);
    m_painter.setFont(m_theme.font(FontRole::Small));
    m_painter.setPen(m_theme.color(ColorRole::TextMuted));
    const QRectF room = row.lag->room.adjusted(4, 0, 0, 0);
    for (const QString& words : {whole, behind}) {
        if (m_painter.fontMetrics().horizontalAdvance(words) <= room.width())
            return m_painter.drawText(room, Qt::AlignVCenter | Qt::AlignLeft | Qt::TextDontClip, words);
    }
}

void LogsPainter::drawCell(const CellShape& cell) const
{
    if (cell.differs) { // another entry than the leader's: a shade behind it
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(m_theme.color(ColorRole::FaultSoft));
        m_painter.drawRect(cell.rect.adjusted(-m_measures.gap, -3, m_measures.gap, 3));
    }
    if (m_sprites)
        m_sprites->draw(m_painter, cell, [&](QPainter& on) { LogsPainter(on, m_theme, m_measures, m_size, {}).drawBody(cell); });
    else
        drawBody(cell);
    if (cell.entry)
        drawWords(cell);
    if (cell.isLost) {
        const double corner = m_theme.size(SizeRole::RadiusSmall);
        m_painter.setPen(QPen(m_theme.color(ColorRole::Alarm), 2.2));
        m_painter.setBrush(Qt::NoBrush);
        m_painter.drawRoundedRect(cell.rect, corner, corner);
        m_painter.drawLine(cell.rect.bottomLeft(), cell.rect.topRight());
    }
}

void LogsPainter::drawChoice(const CellShape& cell, const raft::NodeId& node) const
{
    const auto* hovered = std::get_if<EntryRef>(&m_marked.hovered);
    const bool isSelected = m_marked.selected == Subject(EntryRef{node, cell.index});
    if (isSelected || (hovered && hovered->index == cell.index)) {
        const double corner = m_theme.size(SizeRole::RadiusSmall);
        m_painter.setPen(QPen(m_theme.color(isSelected ? ColorRole::Accent : ColorRole::Focus), 1.6));
        m_painter.setBrush(Qt::NoBrush);
        m_painter.drawRoundedRect(cell.rect.adjusted(-1.5, -1.5, 1.5, 1.5), corner + 1, corner + 1);
    }
}

void LogsPainter::drawNews(const RowShape& row) const
{
    if (!row.justCommitted.isEmpty()) {
        const double corner = m_theme.size(SizeRole::RadiusSmall) + 2;
        m_painter.setOpacity(row.commitStrength);
        m_painter.setPen(QPen(m_theme.color(ColorRole::Good), 2.5));
        m_painter.setBrush(Qt::NoBrush);
        m_painter.drawRoundedRect(row.justCommitted.adjusted(-2, -2, 2, 2), corner, corner);
    }
    m_painter.setOpacity(1);
}

// What depends on its look alone.
void LogsPainter::drawBody(const CellShape& cell) const
{
    const QColor color = m_theme.termColor(cell.term.value());
    const double corner = std::min(m_theme.size(SizeRole::RadiusSmall), m_measures.cellWidth / 4);
    if (cell.committed) {
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(color);
        m_painter.drawRoundedRect(cell.rect, corner, corner);
    } else {
        const QRectF inner = cell.rect.adjusted(0.75, 0.75, -0.75, -0.75);
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(entryFill(m_theme, cell.term.value()));
        m_painter.drawRoundedRect(inner, corner, corner);
        if (!cell.durable) {
            QColor hatch = color;
            hatch.setAlphaF(0.55F);
            m_painter.setBrush(QBrush(hatch, Qt::BDiagPattern));
            m_painter.drawRoundedRect(inner, corner, corner);
        }
        QPen dashes(color, 1.5, Qt::CustomDashLine);
        dashes.setDashPattern({2.2, 1.8});
        m_painter.setPen(cell.inferred ? QPen(color, 1.5) : dashes);
        m_painter.setBrush(Qt::NoBrush);
        m_painter.drawRoundedRect(inner, corner, corner);
    }
    if (cell.configures) { // a folded corner
        const double fold = std::min(m_measures.cell, m_measures.cellWidth) * 0.34;
        const QPointF edge = cell.rect.topRight() + QPointF(-1.5, 1.5);
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(cell.committed ? m_theme.termText(cell.term.value()) : m_theme.termFillText(cell.term.value()));
        m_painter.drawPolygon(QPolygonF{{edge - QPointF(fold, 0), edge, edge + QPointF(0, fold)}});
    }
    if (m_measures.hasTerms() || (cell.rect.width() > 2 * m_measures.type && m_measures.cell >= 0.8 * m_measures.type))
        drawTerm(cell);
}

void LogsPainter::drawTerm(const CellShape& cell) const
{
    m_painter.setPen(cell.committed ? m_theme.termText(cell.term.value()) : m_theme.termFillText(cell.term.value()));
    QFont font = m_theme.font(FontRole::LogCell);
    const bool hasWords = cell.entry && !scene::wordsOf(*cell.entry).isEmpty();
    font.setPixelSize(static_cast<int>(hasWords ? m_measures.type : m_measures.loneType()));
    const double digits = QFontMetricsF(font).horizontalAdvance(text::of(cell.term)), room = cell.rect.width() - 3;
    if (digits > room) // A term of several digits gets a smaller type.
        font.setPixelSize(std::max(1, static_cast<int>(font.pixelSize() * room / digits)));
    m_painter.setFont(font);
    const QString ofRun = cell.rect.width() > m_measures.pitch() ? Tr::tr("term %1").arg(text::of(cell.term)) : QString();
    if (!ofRun.isEmpty() && QFontMetricsF(font).horizontalAdvance(ofRun) + m_measures.pitch() < room)
        m_painter.drawText(cell.rect, Qt::AlignCenter | Qt::TextDontClip, ofRun);
    else if (hasWords && m_measures.hasTwoLines())
        m_painter.drawText(cell.rect.adjusted(0, 2, 0, -m_measures.cell * 0.44), Qt::AlignCenter, text::of(cell.term));
    else if (hasWords) // its words follow
        m_painter.drawText(cell.rect.adjusted(m_measures.padding(), 0, 0, 0), Qt::AlignVCenter | Qt::AlignLeft, text::of(cell.term));
    else
        m_painter.drawText(cell.rect, Qt::AlignCenter, text::of(cell.term));
}

// What it holds, behind its term.
void LogsPainter::drawWords(const CellShape& cell) const
{
    const double side = m_measures.padding();
    const double term = QFontMetricsF(m_theme.font(FontRole::LogCell)).horizontalAdvance(text::of(cell.term));
    const bool isBelow = m_measures.hasTwoLines();
    const QRectF room = isBelow ? cell.rect.adjusted(2, m_measures.cell * 0.46, -2, -2) : cell.rect.adjusted(2 * side + term, 0, -side / 2, 0);
    m_painter.setPen(cell.committed ? m_theme.termText(cell.term.value()) : m_theme.termFillText(cell.term.value()));
    m_painter.setFont(m_theme.font(FontRole::Small));
    if (cell.configures)
        return drawWithSubscript(m_painter, room, scene::wordsOf(*cell.entry));
    m_painter.drawText(room, static_cast<int>(Qt::AlignVCenter | (isBelow ? Qt::AlignHCenter : Qt::AlignLeft)) | Qt::TextDontClip, commandIn(scene::wordsOf(*cell.entry), QFontMetricsF(m_painter.font()), room.width()));
}

} // namespace ui::logs
