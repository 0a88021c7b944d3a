// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <array>
#include <cstdint>
#include <optional>

namespace raft::index {
class RunIndex;
}

namespace ui {

// What a person steps by through a run, forward and back. An event: any step. A message: one arrives or is lost.
// A term: the first node has come to it. An election: a
// candidacy begins. A commit: the highest commit index of the cluster has grown. A fault: one begins or is healed.
enum class Waypoint : std::uint8_t { Event, Message, Term, Election, Leader, Commit, Fault, Violation };
inline constexpr std::array allWaypoints{Waypoint::Event,  Waypoint::Message, Waypoint::Term,  Waypoint::Election,
                                         Waypoint::Leader, Waypoint::Commit,  Waypoint::Fault, Waypoint::Violation};

// The number of the nearest such event after, or before, event n.
// With a node, single steps are only that node's.
std::optional<std::uint64_t> nextWaypoint(const raft::index::RunIndex& run, Waypoint kind, std::uint64_t n, const raft::NodeId& node = {});
std::optional<std::uint64_t> previousWaypoint(const raft::index::RunIndex& run, Waypoint kind, std::uint64_t n, const raft::NodeId& node = {});

} // namespace ui
