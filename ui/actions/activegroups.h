// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/faultgroups.h"
#include "raftcore/cluster/commands/command.h"
#include "raftcore/trace/store.h"

#include <QString>

// What the user can heal with one click: all the faults that one action has begun.
namespace ui::faults {

// The faults that act, without the servers that are down and belong to the cluster no more: nobody misses them.
std::vector<raft::trace::ActiveFault> wrongNow(const raft::trace::ClusterState& state);

// A repeating fault is listed between its rounds too, under the id of its repetition.
std::vector<FaultGroup> activeGroups(const raft::trace::ClusterState& state);
// Describes a one-time fault by its effect: "S1 is down". Describes a repeating one by its command, which stays true
// between its rounds: "you kill the leader (for 2 s every 5 s)". Without the run, it uses the latest round.
QString wordsOf(const FaultGroup& group, const raft::trace::ClusterState& state,
                const raft::trace::TraceStore* run = nullptr);
std::vector<raft::cluster::Command> commandsToHeal(const FaultGroup& group);

} // namespace ui::faults
