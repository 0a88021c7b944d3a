// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <string>

namespace raft::files {

// Unpacks gzip data in memory, as readText() does for a file. Other data is returned as it is.
Result<std::string> gunzipped(std::string bytes, std::size_t maxBytes);

} // namespace raft::files
