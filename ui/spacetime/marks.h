// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/labels.h"

#include <cstdint>
#include <optional>

namespace ui::spacetime {

// Where a mark stands, so that what happens at the same instant can be told apart: on the lane what the node is and
// decides, below it what its log and its disk do, above it clients, snapshots and members.
enum class MarkRow : std::uint8_t { On, Below, Above };
inline constexpr std::size_t markRows = 3;

MarkRow rowOf(MarkKind kind);
Category categoryOf(MarkKind kind);
int rankOf(MarkKind kind); // 1 … 9: of several in one place, the highest is shown

} // namespace ui::spacetime
