// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/timerrace.h"
#include "raftcore/analysis/narration/votetable.h"
#include "ui/votes/votesgeometry.h"

class QPainter;

namespace ui::votes {

// The part of a VoteTable that has room.
struct Grid {
    std::vector<scene::VoteColumn> columns{};
    std::size_t firstRow = 0;
    Text notice{}; // in place of the columns
    friend bool operator==(const Grid&, const Grid&) = default;
};

Grid gridOf(const scene::VoteTable& table, const raft::trace::ClusterState& state, const Geometry& geometry,
            std::size_t firstColumn, std::size_t firstRow);

void drawGrid(QPainter& painter, const Grid& grid, const raft::trace::ClusterState& state,
              const Geometry& geometry, const Theme& theme);
void drawRace(QPainter& painter, const scene::TimerRace& race, const Geometry& geometry, const Theme& theme);

// For a file or a film: every row, smaller if need be, and the race. Without `firstColumn`, the newest columns.
void drawWhole(QPainter& painter, QSizeF size, const scene::VoteTable& table,
               const raft::trace::ClusterState& state, const scene::TimerRace& race, const Theme& theme,
               std::optional<std::size_t> firstColumn = {});

} // namespace ui::votes
