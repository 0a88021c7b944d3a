// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/why/observed/cause.h"

namespace ui::why::observed {

// The causes that show in denied votes. They are a part of electionCauses().
Causes denialCauses();

} // namespace ui::why::observed
