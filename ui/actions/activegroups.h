// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/faultgroups.h"
#include "raftcore/cluster/commands/command.h"

#include <QString>

// What the user can heal with one click: all the faults that one action has begun.
namespace ui::faults {

// The faults that act, without the servers that are down and belong to the cluster no more: nobody misses them.
std::vector<raft::trace::ActiveFault> wrongNow(const raft::trace::ClusterState& state);

// A repeating fault is listed between its rounds too, under the id of its repetition.
std::vector<FaultGroup> activeGroups(const raft::trace::ClusterState& state);
QString wordsOf(const FaultGroup& group,
                const raft::trace::ClusterState& state); // with its end or its rhythm
std::vector<raft::cluster::Command> commandsToHeal(const FaultGroup& group);

} // namespace ui::faults
