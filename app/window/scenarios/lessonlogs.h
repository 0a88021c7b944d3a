// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/scenelabels.h"
#include "raftcore/trace/clusterstate.h"

#include <QSizeF>

class QPainter;

namespace raft::scenario {
struct Moment;
} // namespace raft::scenario

namespace ui {
class Theme;
} // namespace ui

namespace app {

// How much the logs have to show, so that presenter mode and films give them that room and no more.
struct LogExtent {
    std::size_t rows = 0;
    raft::Index last{};

    // The most that a run has at its captions and at its end.
    static LogExtent of(std::shared_ptr<const raft::trace::TraceStore> run,
                        const std::vector<raft::scenario::Moment>& moments);
    bool include(const raft::trace::ClusterState& state); // true if that makes it grow
    [[nodiscard]] bool isEmpty() const { return last.isZero(); }
    [[nodiscard]] QSizeF room(const ui::Theme& theme) const;
    [[nodiscard]] ui::scene::LogsRoom roomForLabels(QSizeF size, const ui::Theme& theme) const;
    // All rows, and the end of logs that are too long. The cells keep their size while the logs grow.
    void draw(QPainter& painter, QSizeF size, const raft::trace::ClusterState& state,
              const ui::scene::Scene& scene, const ui::Theme& theme) const;
};

} // namespace app
