// SPDX-License-Identifier: MIT
#include "app/window/scenarios/lessonlogs.h"

#include "raftcore/scenario/director.h"
#include "raftcore/trace/history.h"
#include "ui/logs/logspainter.h"

#include <algorithm>
#include <cmath>

namespace app {

LogExtent LogExtent::of(std::shared_ptr<const raft::trace::TraceStore> run,
                        const std::vector<raft::scenario::Moment>& moments)
{
    const std::uint64_t end = run->size();
    raft::trace::History history(std::move(run));
    LogExtent extent;
    for (const raft::scenario::Moment& moment : moments)
        extent.include(history.stateAfter(std::min(moment.n, end)));
    extent.include(history.stateAfter(end));
    return extent;
}

bool LogExtent::include(const raft::trace::ClusterState& state)
{
    const raft::Index longest = ui::logs::lastIndexOf(state);
    const bool grows = state.nodes.size() > rows || longest > last;
    rows = std::max(rows, state.nodes.size());
    last = std::max(last, longest);
    return grows;
}

QSizeF LogExtent::room(const ui::Theme& theme) const
{
    // Short logs get cells that are wide enough for their commands.
    constexpr double fewestColumns = 4;
    constexpr double wide = 2.4;
    constexpr double mostWidened = 11; // usual cells
    const ui::logs::Measures usual = ui::logs::measuresOf(theme);
    const double columns = std::max(fewestColumns, static_cast<double>(last.value()) + 1);
    const double cells = std::max(columns, std::min(wide * columns, mostWidened));
    return {usual.labelWidth + cells * usual.pitch(), ui::logs::heightFor(rows, theme, true)};
}

ui::scene::LogsRoom LogExtent::roomForLabels(QSizeF size, const ui::Theme& theme) const
{
    return ui::logs::measuresFor({rows, last}, theme, size).room();
}

void LogExtent::draw(QPainter& painter, QSizeF size, const raft::trace::ClusterState& state,
                     const ui::scene::Scene& scene, const ui::Theme& theme) const
{
    namespace logs = ui::logs;
    logs::Contents contents = logs::contentsOf(state);
    std::tie(contents.rows, contents.last) = std::tie(rows, last);
    const logs::Measures measures = logs::measuresFor(contents, theme, size);
    const double end =
        measures.labelWidth + static_cast<double>(logs::lastIndexOf(state).value()) * measures.pitch();
    const double scrolled =
        std::max(0.0, std::ceil((end - size.width()) / measures.pitch())) * measures.pitch();
    logs::LogsPainter(painter, theme, measures, size, {})
        .draw(logs::layOut(state, measures, size, scrolled, 0, scene));
}

} // namespace app
