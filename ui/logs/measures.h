// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/scenelabels.h"
#include "ui/theme/theme.h"

// The sizes of the grid of logs, in pixels. The heights of its rows follow from the room and the number of nodes alone, so no row
// moves while a run goes on. Its cells get narrower as the logs grow.
namespace ui::logs {

inline constexpr std::size_t fewRows = 9; // Up to this many rows are always visible.
// The zoom makes cells wider or narrower, in steps of two fifths.
inline constexpr int narrowestZoom = -5, widestZoom = 6;

// What a cell says. All cells of a view say it alike.
struct Notation {
    enum class Command : std::uint8_t { None, Beside, Below };

    bool hasTerm = true;
    bool namesTerm = false; // "term 2" instead of "2"
    Command command = Command::None;
    bool shortens = false; // "x←3" instead of "set x 3"
    friend bool operator==(const Notation&, const Notation&) = default;
};

struct Measures {
    double labelWidth = 52;
    double headerHeight = 22;
    double cell = 28;      // its height …
    double cellWidth = 28; // … and its width, which grows and shrinks with the zoom
    double gap = 2;
    double rowHeight = 44;
    double type = 12;          // height of a term's number
    double emptyColumns = 3;   // behind the last entry
    std::uint64_t skipped = 0; // indexes before the first column; see skippedFor()
    Notation notation;
    // The footer has lines of notes, and then a strip for one AppendEntries: its title, its cells and its check.
    double line = 19;
    std::size_t notes = 0;
    bool hasStrip = false;

    [[nodiscard]] double cellTop(double rowTop) const { return rowTop + std::floor((rowHeight - cell) / 2); }
    [[nodiscard]] double pitch() const { return cellWidth + gap; }
    [[nodiscard]] double footer() const
    {
        return static_cast<double>(notes) * line + (hasStrip ? 2 * line + rowHeight : 0);
    }
    [[nodiscard]] scene::LogsRoom room() const { return {notes, hasStrip}; }
    friend bool operator==(const Measures&, const Measures&) = default;
};

// What the grid has to show.
struct Contents {
    std::size_t rows = 0;
    raft::Index last{};
    raft::Term highestTerm{};
    QString longestName{}, longestCommand{};
    bool hasFooter = true;
};
Contents contentsOf(const raft::trace::ClusterState& state);

Measures measuresFor(const Contents& contents, const Theme& theme, QSizeF room, int zoom = 0);
Measures measuresOf(const Theme& theme); // with square cells of the usual size
// In which the rows, the notes and the strip are well readable.
double heightFor(std::size_t rows, const Theme& theme, bool hasFooter);
// The scale of the theme at which the grid fills a large room. It does not depend on the entries.
double scaleToFill(QSizeF room, std::size_t rows, bool hasFooter, const Theme& theme);

QString shortened(const QString& command); // "set x 3" is "x←3" in the paper
QString termWord();                        // It stands before a term's number.
QFont termFont(const Theme& theme, double height);

} // namespace ui::logs
