// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/picture.h"

// The boxes of the data centers, and the line between each two of them.
namespace ui::picture {

inline constexpr double boxCorner = 10;

void addFrames(Picture& picture, const scene::Scene& scene);
void outlineFrames(Picture& picture, const std::vector<QRectF>& boxes);

QLineF lineBetween(const QRectF& one, const QRectF& other); // from border to border
bool crosses(const QLineF& line, const QRectF& rect);

// Null if there is none.
const FrameShape* frameOf(const Picture& picture, const raft::NodeId& node);
const PairShape* pairOf(const Picture& picture, const raft::NodeId& one, const raft::NodeId& other);
const FrameShape* frameAt(const Picture& picture, QPointF point);
const PairShape* pairAt(const Picture& picture, QPointF point);

} // namespace ui::picture
