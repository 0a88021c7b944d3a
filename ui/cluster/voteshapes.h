// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/picture.h"

// Gives the scene's arrows and seats their places.
namespace ui::picture {

void addVotes(Picture& picture, const scene::Scene& scene); // once the nodes and their words stand
void dropArrivedVotes(Picture& picture); // Their packets would fade on the heads of their arrows.
Text aboutVoteAt(const Picture& picture, QPointF point); // empty if no arrow or seat is there

} // namespace ui::picture
