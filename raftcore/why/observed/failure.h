// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/why/evidence.h"

namespace ui::why {

// The run of another program.
bool isDiagnosable(const raft::trace::Header& header);
bool hasFailedBy(std::uint64_t last,
                 const raft::trace::TraceStore& store); // says its tester
// The question about such a run as a whole: "Why did TestRejoin3B fail?"
Question aboutFailure(const raft::trace::ClusterState& state, const raft::trace::TraceStore& store);
// Reads a growing trace, so that the answer comes quickly when the run ends.
void readAhead(Memory& memory, const raft::trace::TraceStore& store, std::uint64_t last);
// Fills in the findings too. It has none if the run is healthy.
void answerFailure(const Evidence& evidence, Answer& answer);

} // namespace ui::why
