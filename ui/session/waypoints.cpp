// SPDX-License-Identifier: MIT
#include "ui/session/waypoints.h"

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/narration/steps.h"

namespace ui {

using namespace raft::trace;
using raft::index::Milestone;

namespace {

raft::index::EventSet waypointsOf(const raft::index::RunIndex& run, Waypoint kind, const raft::NodeId& node)
{
    if (kind == Waypoint::Event && !node.isEmpty())
        return NodeSteps(run, node).events();
    const auto matches = [kind](const raft::index::EventClass& event) {
        switch (kind) {
        case Waypoint::Event:
            break;
        case Waypoint::Message:
            return event.is<PacketDelivered, PacketLost>() && event.label.step == StepPart::First;
        case Waypoint::Term:
            return event.milestone == Milestone::Term;
        case Waypoint::Election:
            return event.milestone == Milestone::Election;
        case Waypoint::Leader:
            return event.milestone == Milestone::Leader;
        case Waypoint::Commit:
            return event.milestone == Milestone::Commit;
        case Waypoint::Fault:
            return event.is<FaultBegan, FaultHealed>();
        case Waypoint::Violation:
            return event.is<Violated>();
        }
        return event.label.step == StepPart::First;
    };
    return {run.events(), matches};
}

} // namespace

std::optional<std::uint64_t> nextWaypoint(const raft::index::RunIndex& run, Waypoint kind, std::uint64_t n,
                                          const raft::NodeId& node)
{
    const std::uint64_t found = waypointsOf(run, kind, node).after(n);
    return found == 0 ? std::nullopt : std::optional(found);
}

std::optional<std::uint64_t> previousWaypoint(const raft::index::RunIndex& run, Waypoint kind,
                                              std::uint64_t n, const raft::NodeId& node)
{
    const std::uint64_t found = waypointsOf(run, kind, node).before(n);
    return found == 0 ? std::nullopt : std::optional(found);
}

} // namespace ui
