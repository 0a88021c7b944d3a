// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/store.h"

#include <memory>

namespace raft::scenario {

// Releases up to 0.5 recorded every violation that the messages of a course lab suggested. Waits until such a
// recording is loaded, and returns it with a warning in place of each violation that nothing confirms. Returns any
// other recording as it is.
std::shared_ptr<trace::TraceStore> withUnconfirmedAsWarnings(std::shared_ptr<trace::TraceStore> store);

} // namespace raft::scenario
