// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/trace/clusterstate.h"
#include "raftcore/trace/store.h"

namespace raft::index {

// The entry of the newest write that a read has missed: it had changed the key before the read began, and the read
// returned something else. A local read may miss a write without violating anything, so the monitor does not say this.
// It reads each entry that was applied between the state that the read saw and its beginning.
std::optional<Index> missedWrite(const trace::ClientRequestView& read, const trace::TraceStore& trace,
                                 const RunIndex& run);

} // namespace raft::index
