// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/store.h"

#include <string_view>

namespace ui {

// What a command asks of the cluster, behind "you": "kill the leader", "append “set x 5” at S2". It is given as a trace holds
// it (docs/reference/scenarios.md). Nothing for one that is not known here, or that only says how fast the cluster is watched.
// Packets and faults go by numbers; with the run in which it was given, before event n, they are told as what they are.
Text deedOf(std::string_view command, const raft::trace::TraceStore* run = nullptr, std::uint64_t n = 0);
Text deedAt(raft::Time at, std::string_view command, const raft::trace::TraceStore* run = nullptr); // "At 0.490 s you kill the leader."
// The timers and limits that the command behind an event has set. Empty if it has set all, or if there is no such command.
std::vector<std::string> fieldsTunedAt(const raft::trace::TraceStore& run, const raft::trace::Event& event);

Text nameOrRole(const raft::NodeId& node);          // "S2", "the leader"
Text repeatText(const raft::trace::Repeat& repeat); // "for 200 ms every 1 s"

} // namespace ui
