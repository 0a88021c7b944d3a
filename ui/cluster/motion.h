// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/picture.h"

#include <QRegion>

namespace ui::picture {

// What must be repainted between two pictures: the packets, which reach `packetReach` from their centers, and the
// ends of the timers. None if anything else differs, or if it is simpler to repaint everything.
std::optional<QRegion> movedBetween(const Picture& before, const Picture& after, double packetReach);

} // namespace ui::picture
