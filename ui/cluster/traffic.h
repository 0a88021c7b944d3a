// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/picture.h"

namespace ui::picture {

// The packets of the state as dots, or, where nobody could follow them, as flows. The picture has its nodes, links and
// sides already.
void addTraffic(Picture& picture, const raft::trace::ClusterState& state, const scene::Scene& scene, const Look& look);

} // namespace ui::picture
