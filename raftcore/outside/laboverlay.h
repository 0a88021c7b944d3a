// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/outside/child.h"
#include "raftcore/outside/options.h"

namespace raft::outside {

// Finds the lab around the working directory, and writes the shim (resources/tap) and hooked copies of the lab's
// files to `scratch`. Returns the command and an environment in which Go builds with them. The lab is only read.
Result<Child::Setup> overlayLab(const Options& options, const QString& scratch);

} // namespace raft::outside
