// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/picture.h"

#include <QPainterPath>

// Data centers divide the picture like a cake, so that the nodes keep their ring, their size and their words.
namespace ui::picture {

void addFrames(Picture& picture, const raft::trace::ClusterState& state, const Look& look);
void outlineFrames(Picture& picture); // once the nodes have their places

QPainterPath regionOf(const FrameShape& frame, const Picture& picture);
std::vector<QLineF> bordersBetween(const PairShape& pair,
                                   const Picture& picture); // none unless they are neighbors

// Null if there is none.
const FrameShape* frameAt(const Picture& picture, QPointF point);
const PairShape* pairAt(const Picture& picture, QPointF point);

} // namespace ui::picture
