// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/picture.h"

// What has just happened to the small log beside a node. The node must have its log.
namespace ui::picture {

void addLogNews(NodeShape& node, const scene::LogNews& news, const Letters& letters);

// The entries of a message that has arrived fly on into their places. `share` of that way is done. Returns
// false if the log does not show any of them, as after a rejection.
bool addLanding(NodeShape& node, const PacketShape& packet, double share);

} // namespace ui::picture
