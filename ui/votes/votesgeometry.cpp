// SPDX-License-Identifier: MIT
#include "ui/votes/votesgeometry.h"

#include "raftcore/analysis/narration/text.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>

namespace ui::votes {

namespace {

// At scale 1.
constexpr double panelMargin = 8;
constexpr double tallHeader = 38, lowHeader = 22;
constexpr double outcomeRow = 38, lowOutcomeRow = 22;
constexpr double lowestOfFew = 14; // A small cluster keeps all its rows in a low panel.
constexpr std::size_t fewNodes = 9;
constexpr double raceTitle = 32;
constexpr double standingBars = 58; // with their names
constexpr double lowestRow = 18, roomyRow = 26, tallestRow = 44;
constexpr double barShare = 0.66; // of a row's height
constexpr double narrowestPitch = 96, widestPitch = 128;
constexpr double besideName = 76;         // in a cell, as in "denied S5"
constexpr std::size_t rowsBeforeRace = 5; // The race gives way until this many rows have room.
constexpr double mostMagnified = 2;       // Larger type would dwarf the sentence below it.

double heightBesideRows(const Theme& theme)
{
    return theme.scaled(tallHeader + outcomeRow + panelMargin) + theme.size(SizeRole::ScrollBar);
}

void fitHeights(Geometry& geometry, const Theme& theme)
{
    const double nodes = static_cast<double>(std::max<std::size_t>(geometry.nodes, 1));
    geometry.headerHeight = theme.scaled(tallHeader);
    geometry.outcomeHeight = theme.scaled(outcomeRow);
    geometry.raceTitleHeight = theme.scaled(raceTitle);
    double forRows = geometry.size.height() - heightBesideRows(theme);
    double raceHeight = 0;
    if (geometry.size.height() >= roomyHeight(geometry.nodes, theme)) {
        const double row = (forRows - geometry.raceTitleHeight) / (nodes * (1 + barShare));
        geometry.barPitch = std::floor(std::min(row, theme.scaled(tallestRow)) * barShare);
        raceHeight = geometry.raceTitleHeight + nodes * geometry.barPitch;
    } else if (forRows - theme.scaled(raceTitle + standingBars)
               >= std::min<double>(nodes, rowsBeforeRace) * theme.scaled(lowestRow)) {
        raceHeight = theme.scaled(raceTitle + standingBars);
    } else { // The heading and the outcome have one line each, and the margin goes.
        geometry.headerHeight = theme.scaled(lowHeader);
        geometry.outcomeHeight = theme.scaled(lowOutcomeRow);
        forRows += theme.scaled(tallHeader - lowHeader + outcomeRow - lowOutcomeRow + panelMargin);
    }
    forRows -= raceHeight;
    geometry.rowHeight = std::floor(
        std::clamp(forRows / nodes, theme.scaled(geometry.nodes <= fewNodes ? lowestOfFew : lowestRow),
                   theme.scaled(tallestRow)));
    geometry.rows =
        std::min(geometry.nodes, static_cast<std::size_t>(std::max(1.0, forRows / geometry.rowHeight)));
    const double bottom = geometry.headerHeight + static_cast<double>(geometry.rows) * geometry.rowHeight
        + geometry.outcomeHeight;
    geometry.scrollBar = {0, bottom, geometry.size.width(), theme.size(SizeRole::ScrollBar)};
    if (raceHeight > 0)
        geometry.race = {0, geometry.scrollBar.bottom(), geometry.size.width(), raceHeight};
}

// Each bar then lies in the row of its node. It returns false if the room is too small for that.
bool fitRaceBeside(Geometry& geometry, const Theme& theme)
{
    constexpr double narrowest = 700, raceWidth = 320, tallest = 56;
    const double nodes = static_cast<double>(std::max<std::size_t>(geometry.nodes, 1));
    const double row = std::floor((geometry.size.height() - heightBesideRows(theme)) / nodes);
    if (row < theme.scaled(lowestRow) || geometry.size.width() < theme.scaled(narrowest))
        return false;
    geometry.headerHeight = geometry.raceTitleHeight = theme.scaled(tallHeader);
    geometry.outcomeHeight = theme.scaled(outcomeRow);
    geometry.rowHeight = geometry.barPitch = std::min(row, std::floor(theme.scaled(tallest)));
    geometry.rows = geometry.nodes;
    const double bottom = geometry.headerHeight + nodes * geometry.rowHeight + geometry.outcomeHeight;
    geometry.scrollBar = {0, bottom, geometry.size.width(), theme.size(SizeRole::ScrollBar)};
    geometry.race = {geometry.size.width() - theme.scaled(raceWidth), 0, theme.scaled(raceWidth), bottom};
    return true;
}

} // namespace

double roomyHeight(std::size_t nodes, const Theme& theme)
{
    return heightBesideRows(theme)
        + theme.scaled(raceTitle + static_cast<double>(nodes) * roomyRow * (1 + barShare));
}

Theme themeToFill(QSizeF size, std::size_t nodes, const Theme& theme)
{
    constexpr double width = 780; // four terms and the race, at scale 1
    const double height = heightBesideRows(theme) / theme.scale() + static_cast<double>(nodes) * roomyRow;
    const double scale =
        std::min({size.height() / height, size.width() / width, mostMagnified * theme.scale()});
    return scale > theme.scale() ? Theme(theme.kind(), scale, theme.reducedMotion()) : theme;
}

Geometry geometryFor(const raft::trace::ClusterState& state, QSizeF size, const Theme& theme, RacePlace place)
{
    Geometry geometry;
    geometry.size = size;
    geometry.nodes = state.nodes.size();
    const bool isBeside = place == RacePlace::Beside && fitRaceBeside(geometry, theme);
    if (!isBeside)
        fitHeights(geometry, theme);

    const QFontMetricsF names(theme.font(FontRole::BodyStrong));
    double name = 0;
    for (const raft::trace::NodeState& node : state.nodes)
        name = std::max(name, names.horizontalAdvance(text::of(node.id)));
    geometry.labelWidth = std::ceil(std::max(theme.scaled(52), name + theme.scaled(22)));
    const double width = (isBeside ? geometry.race.left() : size.width()) - geometry.labelWidth
        - (geometry.rows < geometry.nodes ? theme.size(SizeRole::ScrollBar) : theme.scaled(panelMargin / 2));
    const double narrowest = std::max(theme.scaled(narrowestPitch), name + theme.scaled(besideName));
    const double columns = std::max(1.0, std::floor(width / narrowest));
    geometry.columns = static_cast<std::size_t>(columns);
    geometry.pitch =
        std::floor(std::clamp(width / columns, 1.0, std::max(narrowest, theme.scaled(widestPitch))));
    geometry.scrollBar.setLeft(geometry.labelWidth);
    geometry.scrollBar.setWidth(columns * geometry.pitch);
    return geometry;
}

QRectF Geometry::cell(std::size_t column, std::size_t row) const
{
    return {labelWidth + static_cast<double>(column) * pitch,
            headerHeight + static_cast<double>(row) * rowHeight, pitch,
            row < rows ? rowHeight : outcomeHeight};
}

QRectF Geometry::wholeColumn(std::size_t column) const
{
    return {QPointF(cell(column, 0).left(), 0), cell(column, rows).bottomRight()};
}

QRectF Geometry::bar(std::size_t node) const
{
    const QRectF room = race.adjusted(labelWidth, raceTitleHeight, -raceTitleHeight / 4, 0);
    if (barPitch > 0)
        return {room.left(), room.top() + static_cast<double>(node) * barPitch, room.width(), barPitch};
    const double width = room.width() / static_cast<double>(nodes);
    return {room.left() + static_cast<double>(node) * width, room.top(), width, room.height()};
}

} // namespace ui::votes
