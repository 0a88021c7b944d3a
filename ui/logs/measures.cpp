// SPDX-License-Identifier: MIT
#include "ui/logs/measures.h"

#include "ui/logs/logsgeometry.h"

#include <QCoreApplication>
#include <QFontMetricsF>
#include <QRegularExpression>

#include <array>
#include <cmath>

namespace ui::logs {

namespace {

// At scale 1.
constexpr double tallestRow = 66, roomyRow = 50;
constexpr double lowestOfMany = 20; // More rows than fit at this height are scrolled.
constexpr double lowestOfFew = 10;  // The colors can still be told apart.
constexpr double widestCell = 116;
constexpr double cellMargins = 6;

struct Footer {
    std::size_t notes = 0;
    bool hasStrip = false;
    double lowestRow = 0; // that it may leave
};

double typeFor(double cell, const Theme& theme)
{
    return std::floor(std::min(0.8 * cell, std::clamp(0.38 * cell, theme.scaled(12), theme.scaled(17))));
}

void fitHeights(Measures& measures, const Contents& contents, const Theme& theme, double height)
{
    constexpr std::array footers{Footer{2, true, 30}, Footer{1, true, 24}, Footer{1, false, 18}, Footer{}};
    const auto rowIn = [&](std::size_t rows) {
        const double lines =
            static_cast<double>(measures.notes + (measures.hasStrip ? 2 : 0)) * measures.line;
        const std::size_t shares = std::max<std::size_t>(rows, 1) + (measures.hasStrip ? 1 : 0);
        return std::floor((height - measures.headerHeight - lines) / static_cast<double>(shares));
    };
    for (const Footer& footer : footers) {
        measures.notes = contents.hasFooter ? footer.notes : 0;
        measures.hasStrip = contents.hasFooter && footer.hasStrip;
        if (rowIn(std::min(contents.rows, fewRows)) >= theme.scaled(footer.lowestRow))
            break;
    }
    const double lowest = contents.rows <= fewRows ? lowestOfFew : theme.scaled(lowestOfMany);
    measures.rowHeight =
        std::round(std::clamp(rowIn(contents.rows), lowest, std::max(lowest, theme.scaled(tallestRow))));
    measures.cell =
        measures.rowHeight - std::round(measures.rowHeight * 0.26); // The rest holds the leader's marks.
    measures.type = typeFor(measures.cell, theme);
}

// Short logs get wider cells, which fill the room. They leave columns empty only if the widest command fits.
void fitWidths(Measures& measures, raft::Index last, const Theme& theme, double width, double needed,
               int zoom)
{
    constexpr double markColumn = 0.6; // for the mark of nextIndex
    constexpr double narrowestFitted = 15;
    constexpr std::array steps{4, 6, 9, 13, 18, 24}; // The cells change their width only at these lengths.
    measures.gap = zoom < -2 ? 1 : 2;
    if (std::cmp_less(last.value(), steps.back()) && measures.cell >= theme.scaled(24))
        measures.gap = std::round(theme.scaled(4));
    const auto widthOf = [&](double columns) {
        return std::floor((width - measures.labelWidth - cellMargins) / columns - measures.gap);
    };
    const auto* const columns =
        std::ranges::find_if(steps, [last](int step) { return std::cmp_greater(step, last.value()); });
    const double stepped = columns == steps.end() ? 0 : std::min(widthOf(*columns), theme.scaled(widestCell));
    double fitting =
        std::max(stepped, std::min(needed, widthOf(static_cast<double>(last.value()) + markColumn)));
    if (fitting >= theme.scaled(narrowestFitted))
        measures.emptyColumns = markColumn;
    else
        fitting = std::min(measures.cell, theme.size(SizeRole::LogCell));
    measures.cellWidth =
        std::max(1.0, std::round(fitting * std::pow(1.4, std::clamp(zoom, narrowestZoom, widestZoom))));
}

} // namespace

Contents contentsOf(const raft::trace::ClusterState& state)
{
    constexpr std::uint64_t mostRead =
        40; // No window has room for the commands of a longer log, unless it is zoomed.
    Contents contents{state.nodes.size(), lastIndexOf(state)};
    const auto keepLonger = [](QString& longest, const QString& other) {
        if (other.size() > longest.size())
            longest = other;
    };
    if (contents.last.value() > mostRead)
        contents.longestCommand = QStringLiteral("set k0 000");
    for (const raft::trace::NodeState& node : state.nodes) {
        keepLonger(contents.longestName, text::of(node.id));
        contents.highestTerm = std::max(contents.highestTerm, node.log.lastTerm());
        for (raft::Index i = node.log.firstIndex();
             i <= node.log.lastIndex() && contents.last.value() <= mostRead; i = i.next())
            keepLonger(contents.longestCommand, scene::wordsOf(*node.log.at(i)));
    }
    return contents;
}

Measures measuresOf(const Theme& theme)
{
    Measures measures;
    measures.cell = measures.cellWidth = theme.size(SizeRole::LogCell);
    measures.rowHeight = measures.cell + theme.scaled(10);
    measures.headerHeight = std::round(theme.scaled(22));
    measures.labelWidth = std::round(theme.scaled(58));
    measures.line = std::round(theme.scaled(20));
    measures.type = std::round(theme.scaled(12));
    return measures;
}

Measures measuresFor(const Contents& contents, const Theme& theme, QSizeF room, int zoom)
{
    using enum Notation::Command;
    constexpr double smallestType = 8;
    constexpr double shortestElided = 56; // Less of a command says nothing.
    const auto widthOf = [](const QFont& font, const QString& words) {
        return std::ceil(QFontMetricsF(font).horizontalAdvance(words));
    };
    Measures measures = measuresOf(theme);
    const double name =
        widthOf(theme.font(FontRole::BodyStrong), contents.longestName) + theme.size(SizeRole::IconSmall);
    measures.labelWidth = std::max(measures.labelWidth, std::ceil(name + theme.scaled(22)));
    fitHeights(measures, contents, theme, room.height());

    const QFont small = theme.font(FontRole::Small);
    const double margins = theme.scaled(cellMargins);
    const auto hasTwoLines = [&] { return measures.cell >= measures.type + theme.scaled(17); };
    const auto digits = [&] {
        return widthOf(termFont(theme, measures.type), text::of(contents.highestTerm));
    };
    const auto named = [&] {
        return widthOf(theme.font(FontRole::Caption), termWord()) + digits() + 1.5 * margins;
    };
    const auto beforeCommand = [&] { return margins + (hasTwoLines() ? 0 : named()); };
    const double command = widthOf(small, contents.longestCommand);
    fitWidths(measures, contents.last, theme, room.width(), command > 0 ? command + beforeCommand() : 0,
              zoom);
    if (const double tallest = std::max(1.25 * measures.cellWidth, theme.size(SizeRole::LogCell));
        measures.cell > tallest) {
        measures.cell = std::floor(tallest);
        measures.type = typeFor(measures.cell, theme);
    }
    Notation& notation = measures.notation;
    notation.namesTerm = measures.cellWidth >= named() && measures.cell >= theme.scaled(14);
    const double forCommand = measures.cellWidth - beforeCommand();
    const double least =
        std::min(widthOf(small, shortened(contents.longestCommand)), theme.scaled(shortestElided));
    if (notation.namesTerm && command > 0 && forCommand >= least)
        notation.command = hasTwoLines() ? Below : Beside;
    notation.shortens = forCommand < command;
    if (digits() > measures.cellWidth - 3) // A term of several digits gets a smaller type.
        measures.type = std::floor(measures.type * (measures.cellWidth - 3) / digits());
    notation.hasTerm = measures.type >= smallestType;
    measures.skipped = skippedFor(contents.last);
    return measures;
}

double heightFor(std::size_t rows, const Theme& theme, bool hasFooter)
{
    Measures measures = measuresOf(theme);
    measures.rowHeight = theme.scaled(roomyRow);
    measures.notes = hasFooter ? 2 : 0;
    measures.hasStrip = hasFooter;
    return measures.headerHeight + static_cast<double>(rows) * measures.rowHeight + measures.footer();
}

double scaleToFill(QSizeF room, std::size_t rows, bool hasFooter, const Theme& theme)
{
    // At scale 1. The cells are wide, so a low row still has its command beside its term.
    constexpr double row = 27;
    constexpr double header = 22;       // the indexes
    constexpr double footer = 60;       // one note, and the two lines of the strip
    constexpr double width = 640;       // five entries with their commands
    constexpr double mostMagnified = 2; // Larger type would dwarf the sentence below it.
    const double height = header + static_cast<double>(rows) * row + (hasFooter ? footer + row : 0);
    const double scale = std::min(room.height() / height, room.width() / width);
    return std::clamp(scale, theme.scale(), mostMagnified * theme.scale());
}

QString shortened(const QString& command)
{
    static const QRegularExpression assignment(QStringLiteral(R"(^set (\S+) )"));
    return QString(command).replace(assignment, QStringLiteral("\\1←"));
}

QString termWord()
{
    return QCoreApplication::translate("ui::LogsView", "term %1").arg(QString());
}

QFont termFont(const Theme& theme, double height)
{
    QFont font = theme.font(FontRole::BodyStrong);
    font.setPixelSize(std::max(1, static_cast<int>(height)));
    return font;
}

} // namespace ui::logs
