// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/host/options.h"

namespace raft::outside {

struct LabBuild;

// Runs a lab's Raft for some virtual seconds with the probes on, and learns from its state what its messages mean.
// The run has a fixed seed and judges nothing. Where the lab crashes or makes no progress, less is learned.
std::shared_ptr<const Lexicon> rehearse(const LabBuild& build, const Options& options);

} // namespace raft::outside
