// SPDX-License-Identifier: MIT
#include "ui/votes/votespainter.h"

#include "ui/theme/crown.h"
#include "ui/theme/entryfill.h"

#include <QPainter>

#include <algorithm>

namespace ui::votes {

using scene::VoteCell;
using scene::VoteColumn;
using scene::VoteOutcome;

namespace {

constexpr double leftMargin = 12; // at scale 1

struct Pen { // of words
    FontRole font = FontRole::Small;
    QColor color;
    Qt::Alignment align = Qt::AlignCenter;
};

// Words that are too wide get a smaller type first, and are shortened only then.
void write(QPainter& painter, const QRectF& room, const QString& words, const Pen& pen, const Theme& theme)
{
    QFont font = theme.font(pen.font);
    const int smallest = font.pixelSize() * 4 / 5;
    while (font.pixelSize() > smallest && QFontMetricsF(font).horizontalAdvance(words) > room.width())
        font.setPixelSize(font.pixelSize() - 1);
    painter.setFont(font);
    painter.setPen(pen.color);
    painter.drawText(room, static_cast<int>(pen.align | Qt::AlignVCenter),
                     QFontMetricsF(font).elidedText(words, Qt::ElideRight, room.width() + 0.5));
}

struct CellLook {
    QColor fill = Qt::transparent;
    QColor edge = Qt::transparent;
    Pen words;
};

// A pre-vote takes no term, so it has no term's color.
CellLook lookOf(const VoteCell& cell, const VoteColumn& column, const Theme& theme)
{
    using enum VoteCell::Kind;
    const std::uint64_t term = column.isPre ? 0 : column.first.value();
    const Pen muted{FontRole::Small, theme.color(ColorRole::TextMuted)};
    if (cell.kind == Twice)
        return {theme.color(ColorRole::Alarm),
                theme.color(ColorRole::Alarm),
                {FontRole::SmallStrong, theme.color(ColorRole::AlarmText)}};
    if (cell.kind == Itself && !column.isPre)
        return {theme.termColor(term), theme.termColor(term), {FontRole::SmallStrong, theme.termText(term)}};
    if (cell.kind == Itself || cell.kind == Voted)
        return {cell.kind == Itself ? theme.termFill(term) : entryFill(theme, term),
                theme.termColor(term),
                {FontRole::SmallStrong, theme.termFillText(term)}};
    if (cell.kind == Denied)
        return {theme.color(ColorRole::Surface), theme.color(ColorRole::Outline), muted};
    return {.words = muted};
}

void drawCell(QPainter& painter, const QRectF& room, const VoteCell& cell, const VoteColumn& column,
              const Theme& theme)
{
    const CellLook look = lookOf(cell, column, theme);
    const double rim = std::round(room.height() * 0.08);
    const QRectF box = room.adjusted(theme.scaled(4) + 0.5, rim + 0.5, -theme.scaled(4) - 0.5, -rim - 0.5);
    painter.setPen(QPen(look.edge, cell.isMissed ? 1.4 : 1, cell.isMissed ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(look.fill);
    painter.drawRoundedRect(box, theme.scaled(5), theme.scaled(5));
    write(painter, room.adjusted(theme.scaled(6), 0, -theme.scaled(6), 0), cell.words, look.words, theme);
}

void drawOutcome(QPainter& painter, QRectF room, const VoteColumn& column, const Theme& theme)
{
    const VoteOutcome& outcome = column.outcome;
    const bool isQuiet = outcome.kind == VoteOutcome::Kind::Unknown;
    const ColorRole color =
        outcome.kind == VoteOutcome::Kind::TwoLeaders ? ColorRole::Alarm : ColorRole::Text;
    const Pen pen{isQuiet ? FontRole::Small : FontRole::SmallStrong,
                  theme.color(isQuiet ? ColorRole::TextMuted : color)};
    room.adjust(theme.scaled(2), 0, -theme.scaled(2), 0);
    if (outcome.kind != VoteOutcome::Kind::Won
        && room.height() < 2 * QFontMetricsF(theme.font(pen.font)).height()) {
        write(painter, room, outcome.words, pen, theme);
        return;
    }
    if (outcome.kind != VoteOutcome::Kind::Won) {
        painter.setFont(theme.font(pen.font));
        painter.setPen(pen.color);
        painter.drawText(room, Qt::AlignCenter | Qt::TextWordWrap, outcome.words);
        return;
    }
    const QSizeF crown(theme.scaled(14), theme.scaled(10));
    const double beforeWords = crown.width() + theme.scaled(6);
    const double words =
        std::min(room.width() - beforeWords,
                 std::ceil(QFontMetricsF(theme.font(pen.font)).horizontalAdvance(outcome.words)) + 1);
    const double left = room.center().x() - (beforeWords + words) / 2;
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.termColor(column.first.value()));
    painter.drawPolygon(
        crownOn({left + crown.width() / 2 + 1, room.center().y() + crown.height() / 2}, crown));
    write(painter, {left + beforeWords, room.top(), words, room.height()}, outcome.words, pen, theme);
}

void drawHeading(QPainter& painter, const QRectF& room, const VoteColumn& column, const Theme& theme)
{
    const double line = theme.scaled(17);
    const Pen muted{FontRole::Caption, theme.color(ColorRole::TextMuted)};
    const QRectF title(room.left(), room.bottom() - line - theme.scaled(2), room.width(), line);
    if (room.height() >= 2 * line)
        write(painter, title.translated(0, theme.scaled(2) - line), column.remark, muted, theme);
    write(painter, title, column.title,
          column.isPre ? Pen{FontRole::Small, muted.color}
                       : Pen{FontRole::BodyStrong, theme.color(ColorRole::Text)},
          theme);
}

void drawName(QPainter& painter, double top, double height, const raft::NodeId& node, bool isPlain,
              const Geometry& geometry, const Theme& theme)
{
    const double left = theme.scaled(leftMargin);
    write(
        painter, {left, top, geometry.labelWidth - left, height}, text::of(node),
        {FontRole::BodyStrong, theme.color(isPlain ? ColorRole::TextMuted : ColorRole::Text), Qt::AlignLeft},
        theme);
}

// The faint part shows the whole timeout that the node has drawn, and the strong part what is left of it.
void drawTimerBar(QPainter& painter, const QRectF& full, const scene::TimerBar& bar,
                  const scene::TimerRace& race, const Theme& theme)
{
    if (!bar.timer)
        return;
    const bool lies = full.width() > full.height();
    const auto partFor = [&](raft::Duration time) {
        const double share = std::chrono::duration<double>(time) / race.scale;
        return lies ? full.adjusted(0, 0, -full.width() * (1 - share), 0)
                    : full.adjusted(0, full.height() * (1 - share), 0, 0);
    };
    const double corner = std::min(theme.scaled(3), std::min(full.width(), full.height()) / 3);
    const raft::Duration whole = bar.timer->deadline - bar.timer->setAt;
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.color(ColorRole::Track, 0.45));
    painter.drawRoundedRect(partFor(whole), corner, corner);
    const std::uint64_t term = bar.term.value();
    painter.setBrush(bar.isNext ? theme.termColor(term)
                                : mixed(theme.termFill(term), theme.termColor(term), 0.2));
    painter.drawRoundedRect(partFor(std::min(bar.left, whole)), corner, corner);
}

Pen penFor(const scene::TimerBar& bar, Qt::Alignment align, const Theme& theme)
{
    return {bar.isNext ? FontRole::SmallStrong : FontRole::Small,
            theme.color(bar.isNext ? ColorRole::Text : ColorRole::TextMuted), align};
}

void drawLyingBar(QPainter& painter, QRectF room, const scene::TimerBar& bar, const scene::TimerRace& race,
                  const Geometry& geometry, const Theme& theme)
{
    painter.save();
    painter.translate(geometry.race.left(), 0);
    drawName(painter, room.top(), room.height(), bar.node, !bar.timer, geometry, theme);
    painter.restore();
    room.setLeft(room.left() + theme.scaled(4));
    if (!bar.timer) {
        write(painter, room, bar.words, penFor(bar, Qt::AlignLeft, theme), theme);
        return;
    }
    const double words = theme.scaled(58);
    const double rim = room.height() * 0.22;
    drawTimerBar(painter, room.adjusted(0, rim, -words, -rim), bar, race, theme);
    room.setLeft(room.right() - words);
    write(painter, room, bar.words, penFor(bar, Qt::AlignRight, theme), theme);
}

void drawStandingBar(QPainter& painter, const QRectF& room, const scene::TimerBar& bar,
                     const scene::TimerRace& race, const Theme& theme)
{
    const QRectF name = room.adjusted(0, room.height() - theme.scaled(17), 0, 0);
    const double rim = std::max(room.width() * 0.15, (room.width() - theme.scaled(22)) / 2);
    drawTimerBar(painter, room.adjusted(rim, 0, -rim, -name.height()), bar, race, theme);
    if (QFontMetricsF(theme.font(FontRole::SmallStrong)).horizontalAdvance(text::of(bar.node)) + 2
        < room.width())
        write(painter, name, text::of(bar.node), penFor(bar, Qt::AlignCenter, theme), theme);
}

} // namespace

Grid gridOf(const scene::VoteTable& table, const raft::trace::ClusterState& state, const Geometry& geometry,
            std::size_t firstColumn, std::size_t firstRow)
{
    Grid grid{.firstRow = firstRow, .notice = table.size() == 0 ? table.emptyNotice() : Text()};
    for (std::size_t i = firstColumn; i < std::min(table.size(), firstColumn + geometry.columns); ++i)
        grid.columns.push_back(table.column(i, state));
    return grid;
}

void drawGrid(QPainter& painter, const Grid& grid, const raft::trace::ClusterState& state,
              const Geometry& geometry, const Theme& theme)
{
    painter.setRenderHint(QPainter::Antialiasing);
    const double left = theme.scaled(leftMargin);
    write(painter,
          {left, geometry.headerHeight - theme.scaled(19), geometry.labelWidth - left, theme.scaled(17)},
          scene::VoteTable::cornerWord(), {FontRole::Small, theme.color(ColorRole::TextMuted), Qt::AlignLeft},
          theme);
    for (std::size_t row = 0; row < geometry.rows; ++row) {
        const raft::trace::NodeState& node = state.nodes.at(grid.firstRow + row);
        drawName(painter, geometry.cell(0, row).top(), geometry.rowHeight, node.id, !node.up, geometry,
                 theme);
    }
    if (!grid.notice.isEmpty()) {
        painter.setFont(theme.font(FontRole::Small));
        painter.setPen(theme.color(ColorRole::TextMuted));
        painter.drawText(QRectF(geometry.cell(0, 0).topLeft(), geometry.scrollBar.topRight()),
                         Qt::AlignCenter | Qt::TextWordWrap, grid.notice);
    }
    for (std::size_t at = 0; at < grid.columns.size(); ++at) {
        const VoteColumn& column = grid.columns[at];
        const QRectF whole = geometry.wholeColumn(at);
        if (column.isCurrent) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(theme.color(ColorRole::Selection, 0.7));
            painter.drawRoundedRect(whole.adjusted(0, 1, 0, 0), theme.scaled(8), theme.scaled(8));
        }
        drawHeading(painter, {whole.topLeft(), QSizeF(whole.width(), geometry.headerHeight)}, column, theme);
        for (std::size_t row = 0; row < geometry.rows; ++row)
            drawCell(painter, geometry.cell(at, row), column.cells.at(grid.firstRow + row), column, theme);
        drawOutcome(painter, geometry.cell(at, geometry.rows), column, theme);
    }
}

void drawRace(QPainter& painter, const scene::TimerRace& race, const Geometry& geometry, const Theme& theme)
{
    if (geometry.race.isNull())
        return;
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF room = geometry.race.adjusted(theme.scaled(leftMargin), 0, -theme.scaled(8), 0);
    const bool isBeside = geometry.race.left() > 0;
    painter.fillRect(isBeside ? QRectF(std::round(geometry.race.left()), room.top(), 1, room.height())
                              : QRectF(room.left(), std::round(room.top()), room.width(), 1),
                     theme.color(ColorRole::Border));
    const QRectF title(room.topLeft(), QSizeF(room.width(), geometry.raceTitleHeight));
    QString words = race.title;
    // Bars that stand side by side have no room for their times.
    if (const auto next = std::ranges::find_if(race.bars, &scene::TimerBar::isNext);
        geometry.barPitch == 0 && next != race.bars.end())
        words += QString(" · " + text::of(next->node) + ", " + next->words);
    write(painter, title, words, {FontRole::SmallStrong, theme.color(ColorRole::Text), Qt::AlignLeft}, theme);
    if (!race.notice.isEmpty()) {
        painter.setFont(theme.font(FontRole::Small));
        painter.setPen(theme.color(ColorRole::TextMuted));
        painter.drawText(room.adjusted(0, title.height(), 0, 0), Qt::TextWordWrap, race.notice);
    }
    for (std::size_t i = 0; i < race.bars.size(); ++i) {
        if (geometry.barPitch > 0)
            drawLyingBar(painter, geometry.bar(i), race.bars[i], race, geometry, theme);
        else
            drawStandingBar(painter, geometry.bar(i), race.bars[i], race, theme);
    }
}

void drawWhole(QPainter& painter, QSizeF size, const scene::VoteTable& table,
               const raft::trace::ClusterState& state, const scene::TimerRace& race, const Theme& theme,
               std::optional<std::size_t> firstColumn)
{
    constexpr double shrinkStep = 0.9;
    double share = 1;
    Geometry geometry = geometryFor(state, size, theme);
    while (geometry.rows < geometry.nodes && !size.isEmpty()) {
        share *= shrinkStep;
        geometry = geometryFor(state, size / share, theme);
    }
    const std::size_t newest = table.size() - std::min(table.size(), geometry.columns);
    painter.save();
    painter.fillRect(QRectF(QPointF(), size), theme.color(ColorRole::Surface));
    painter.scale(share, share);
    drawGrid(painter, gridOf(table, state, geometry, std::min(newest, firstColumn.value_or(newest)), 0),
             state, geometry, theme);
    drawRace(painter, race, geometry, theme);
    painter.restore();
}

} // namespace ui::votes
