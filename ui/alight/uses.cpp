// SPDX-License-Identifier: MIT
#include "ui/alight/uses.h"

#include <set>

namespace ui::alight {

raft::index::EventSet usesOf(const raft::index::RunIndex& run, Line line)
{
    return {run.events(), [line](const raft::index::EventClass& event) {
                return event.label.rules[static_cast<std::size_t>(line)];
            }};
}

Standing standingOf(const raft::index::RunIndex& run, Line line, std::uint64_t n, std::uint64_t since)
{
    const raft::index::EventSet uses = usesOf(run, line);
    const std::uint64_t last = uses.before(n + 1);
    if (last == 0)
        return {};
    constexpr int mostLately = 64;
    std::set<raft::NodeId> nodes;
    std::uint64_t use = last;
    for (int i = 0; i < mostLately && use != 0 && use >= std::min(since, last); ++i, use = uses.before(use)) {
        if (const std::size_t row = run.events().classOf(use).row; row != raft::index::noRow)
            nodes.insert(run.timeline().nodes()[row].id);
    }
    return {uses.countUpTo(n),
            last,
            {nodes.begin(), nodes.end()},
            run.timeline().termAfter(run.events().classOf(last).row, last)};
}

} // namespace ui::alight
