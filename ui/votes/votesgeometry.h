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

Geometry geometryFor(const raft::trace::ClusterState& state, QSizeF size, const Theme& theme);
double roomyHeight(std::size_t nodes, const Theme& theme); // at which every node has a row and a lying bar
Theme themeToFill(QSizeF size, std::size_t nodes, const Theme& theme); // never a smaller one

} // namespace ui::votes
