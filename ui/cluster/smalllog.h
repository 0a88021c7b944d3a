// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/logstrip.h"
#include "ui/cluster/picture.h"

namespace ui::picture {

// The row of entries beside a node, under its name.
void addLog(NodeShape& shape, const raft::trace::NodeState& node, const Letters& letters, raft::Index violated);

// The left end of something that is so wide, aligned in the node's room toward the node.
double leftIn(const NodeShape& shape, double width);

} // namespace ui::picture
