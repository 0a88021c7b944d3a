// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/runner.h"

namespace raft::scenario {

// The caption at which a variant opens, counted from 0: the last one before its captions or its run differ from those
// of the standard variant, which this plays. It is the first caption if they differ from the start.
std::size_t openingCaption(const Scenario& lesson, const Report& variant,
                           std::shared_ptr<const trace::TraceStore> events);

} // namespace raft::scenario
