// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/sides.h"
#include "ui/cluster/picture.h"

#include <QPainterPath>

// The regions that show the sides of a partition.
namespace ui::picture {

// The picture must have its nodes, boxes and links. Cut links between sides are marked as walled.
void addSides(Picture& picture, const raft::trace::ClusterState& state, const std::vector<Side>& sides);

// Where a lane leaves the side of its sender, if its receiver is on another one.
std::optional<double> borderOn(const LinkShape& lane, const Picture& picture);

QPainterPath regionOf(const SideShape& side);
// The room for a side's label, clear of nodes and of what is taken. Null if there is none.
QRectF roomForLabel(const SideShape& side, const Picture& picture, QSizeF size,
                    const std::vector<QRectF>& taken);

} // namespace ui::picture
