// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/sequence/spacing.h"

namespace ui::sequence {

// Turns the placed beats into figures and items. They cover `events`, and an em has so many pixels.
Sheet sheetOf(const View& view, const Plot& plot, const Grid& grid, const Spacing& spacing, EventRange events,
              double em);

} // namespace ui::sequence
