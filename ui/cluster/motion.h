// SPDX-License-Identifier: MIT
#pragma once

#include "ui/cluster/clusterpainter.h"

#include <QRegion>

namespace ui::picture {

// What must be repainted between two pictures while time runs: the traffic, the commit marks that fade, and the ends of
// the timers. None if anything else differs, or if it is simpler to repaint everything. `painter` has painted `before`.
std::optional<QRegion> movedBetween(Picture before, const Picture& after, const ClusterPainter& painter);

} // namespace ui::picture
