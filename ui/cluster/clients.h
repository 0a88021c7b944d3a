// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/picture.h"

namespace ui::picture {

// Puts the clients' card into the freest corner, with the requests that wait and the latest reply. The picture must
// have its nodes.
void addClients(Picture& picture, const raft::trace::ClusterState& state, const Look& look);

// Small rectangles that together cover a request's line and its arrowhead.
std::vector<QRectF> boxesAlong(const LinkShape& line);

} // namespace ui::picture
