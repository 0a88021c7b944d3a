// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/outside/diagnosis/cause.h"

namespace ui::why::observed {

// A node keeps denying its vote and starts no election, although it hears from no leader. Its timer must fire whether
// or not it could win, so this needs no connected majority, which an exam's item may leave out on purpose.
Detected detectIdleDenier(const Inquiry& inquiry);

} // namespace ui::why::observed
