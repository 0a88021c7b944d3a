// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/clusterstate.h"
#include "ui/theme/theme.h"

#include <QRectF>

// The places in the view Votes, in pixels. They follow from the room and the nodes alone, so nothing moves during a run.
namespace ui::votes {

struct Geometry {
    QSizeF size;
    std::size_t nodes = 0;
    double labelWidth = 0;
    double pitch = 0;        // of the columns
    std::size_t columns = 0; // that have room
    double headerHeight = 0;
    double rowHeight = 0;
    std::size_t rows = 0; // that have room
    double outcomeHeight = 0;
    QRectF scrollBar; // below the outcomes
    QRectF race;      // with its title; null if there is no room for it
    double raceTitleHeight = 0;
    double barPitch = 0; // of bars that lie one below the other; 0 if they stand side by side

    // Both count from the first that is shown. The row after the last one is that of the outcomes.
    [[nodiscard]] QRectF cell(std::size_t column, std::size_t row) const;
    [[nodiscard]] QRectF wholeColumn(std::size_t column) const;
    [[nodiscard]] QRectF bar(std::size_t node) const; // with its words
};

enum class RacePlace : std::uint8_t { Below, Beside }; // It stays below if there is no room beside the grid.

Geometry geometryFor(const raft::trace::ClusterState& state, QSizeF size, const Theme& theme,
                     RacePlace place = RacePlace::Below);
double roomyHeight(std::size_t nodes, const Theme& theme); // at which every node has a row and a lying bar
// The theme at which the grid, with the race beside it, fills a large room. It is never a smaller one.
Theme themeToFill(QSizeF size, std::size_t nodes, const Theme& theme);

} // namespace ui::votes
