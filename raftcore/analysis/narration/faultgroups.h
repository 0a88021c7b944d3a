// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/actions.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/clusterstate.h"

// One action of the user can begin several faults: one for each node, or for each direction. They are told as one.
namespace ui {

// If two faults are the two directions of one link, the fault that acts on both.
std::optional<raft::trace::Fault> inBothDirections(const raft::trace::Fault& one,
                                                   const raft::trace::Fault& other);

// The faults of each action, in the order of their first appearance.
using FaultGroup = std::vector<raft::trace::ActiveFault>;
std::vector<FaultGroup> groupedByAction(const std::vector<raft::trace::ActiveFault>& faults);

// "east is down", "S1 ↔ S2 cut", "the disk of S1 takes 8 s per write, and the same goes for S2 and S3"
Text wordsOfFaults(const FaultGroup& group, const raft::trace::DataCenters& centers);

// The same faults, but one fault for a whole data center, and its name instead of a list of its nodes.
std::vector<raft::trace::Fault> withDataCenters(std::vector<raft::trace::Fault> faults,
                                                const raft::trace::DataCenters& centers);

// The one name of an action in Costs, the timeline and the charts: "europe is down", "transfer leadership to S2".
Text nameOfAction(const raft::index::Action& action, std::size_t nodeCount);

} // namespace ui
