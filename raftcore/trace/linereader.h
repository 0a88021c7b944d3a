// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/files/linereader.h"

namespace raft::trace {

using LineReader = files::LineReader;

} // namespace raft::trace
