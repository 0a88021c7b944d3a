// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/outside/diagnosis/cause.h"

namespace ui::why::observed {

// The causes that show in denied votes. They are a part of electionCauses().
Causes denialCauses();

} // namespace ui::why::observed
