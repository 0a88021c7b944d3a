// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/index/durations.h"

namespace raft::check {

using index::Durations;

} // namespace raft::check
