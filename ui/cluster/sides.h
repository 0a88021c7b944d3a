// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/picture.h"

#include <QPainterPath>

// The sides of a partition, whether one fault made it or many cut links did.
namespace ui::picture {

using Side = std::vector<std::size_t>; // positions in the state's nodes, ascending

// Empty if the network is whole. A bridge node is on several sides.
std::vector<Side> sidesOf(const raft::trace::ClusterState& state);

// The place of each node, such that the nodes of a side are neighbors and few nodes have to move.
std::vector<std::size_t> placesFor(const std::vector<Side>& sides, std::size_t nodes, bool isRing);

// The picture must have its nodes, boxes and links. Cut links between sides are marked as walled.
void addSides(Picture& picture, const raft::trace::ClusterState& state, const std::vector<Side>& sides);

// Where a lane leaves the side of its sender, if its receiver is on another one.
std::optional<double> borderOn(const LinkShape& lane, const Picture& picture);

QPainterPath regionOf(const SideShape& side);
// The room for a side's label, clear of nodes and of what is taken. Null if there is none.
QRectF roomForLabel(const SideShape& side, const Picture& picture, QSizeF size, const std::vector<QRectF>& taken);

// Whether a leader exchanges messages with a majority of running voters that are not in a later term.
bool canCommit(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader, raft::Time now);

} // namespace ui::picture
