// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/sequence/spacing.h"

namespace ui::sequence {

// The box with the name and the fields of the message in focus. It takes no room from the steps, so that a change of
// the focus moves nothing.
struct FieldsBox {
    Box box;
    std::vector<Words> lines;
};

// Finds the place nearest to the arrow that overlaps nothing in `taken`, and covers the fewest arrows. If there is
// none, the box has one line, and goes into the row of the times.
FieldsBox fieldsBoxOf(const View& view, const Grid& grid, const Arrow& arrow, const PlacedArrow& placed,
                      std::span<const PlacedArrow> arrows, std::span<const Box> taken);

} // namespace ui::sequence
