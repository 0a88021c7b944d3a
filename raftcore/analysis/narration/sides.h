// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/clusterstate.h"

// The sides of a partition, whether one fault made it or many cut links did.
namespace ui {

using Side = std::vector<std::size_t>; // positions in the state's nodes, ascending

// Empty if the network is whole. A bridge node is on both of its sides. Groups that overlap more than that, or that
// are a majority only together, form one side with cut links in it.
std::vector<Side> sidesOf(const raft::trace::ClusterState& state);

// The place of each node, such that the nodes of a side are neighbors and few nodes have to move.
std::vector<std::size_t> placesFor(const std::vector<Side>& sides, std::size_t nodes, bool isRing);

struct SideStanding {
    Text label;               // "majority, 3 of 5"
    bool hasMajority = false; // One of its nodes leads a majority of its own voters, or can win their votes.
};
SideStanding standingOf(const Side& side, const raft::trace::ClusterState& state);

} // namespace ui
