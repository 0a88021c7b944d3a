// SPDX-License-Identifier: MIT
#pragma once

namespace raft::scenario {
struct Moment;
} // namespace raft::scenario

namespace app {

struct WindowContext;

// Reduces the picture to the parts that a caption shows. With `highlights`, it also dims the nodes that the caption is not about.
// A null moment restores the usual picture.
void setSpotlight(const WindowContext& context, const raft::scenario::Moment* moment, bool highlights);

} // namespace app
