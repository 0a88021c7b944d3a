// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/sequence/spacing.h"

namespace ui::sequence {

// Turns the placed beats into figures and items. They cover `events`, and `em` is the size of the type in pixels.
Sheet sheetOf(const View& view, const Plot& plot, const Grid& grid, const Spacing& spacing, EventRange events,
              double em);

} // namespace ui::sequence
