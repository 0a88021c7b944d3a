// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/sides.h"
#include "ui/cluster/picture.h"

#include <QPainterPath>

// The regions that show the sides of a partition.
namespace ui::picture {

// The picture must have its nodes and frames for the first step, their places for the second, and its links for the third.
void addSides(Picture& picture, const scene::Scene& scene);
void outlineSides(Picture& picture);
void addWalls(Picture& picture); // marks the cut links between sides

// Where a lane leaves the side of its sender, if its receiver is on another one.
std::optional<double> borderOn(const LinkShape& lane, const Picture& picture);

QPainterPath regionOf(const SideShape& side);

} // namespace ui::picture
