// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"
#include "ui/session/session.h"

namespace ui {

// How much of a run a view with a time axis can draw.
struct RunExtent {
    raft::Time known{}; // spans and curves must end here
    raft::Time end{};
    bool hasUnread = false; // mark the time between the two
};

inline RunExtent extentOf(const Session& session)
{
    if (!session.isOpen())
        return {};
    constexpr std::uint64_t usualBacklog =
        50'000; // events; the index of a running cluster always trails a little
    const raft::Time edge = session.liveEdge();
    const std::uint64_t backlog = session.trace()->size() - session.index().size();
    if (session.isReading() || backlog > usualBacklog)
        return {session.index().lastTime(), std::max(edge, session.expectedEnd()), true};
    return {backlog == 0 ? edge : std::max(session.index().lastTime(), session.playhead()), edge, false};
}

} // namespace ui
