// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"
#include "raftcore/consensus/result.h"

// What Why itself knows about the run of another program. The diagnosis of such a run builds on Why, which never calls it.
namespace ui::why {

bool isDiagnosable(const raft::trace::Header& header);
// Whether the program's tester has reported a failure by event `last`.
bool hasFailedBy(std::uint64_t last, const raft::trace::TraceStore& store);
// The question about such a run as a whole: "Why did TestRejoin3B fail?"
Question aboutFailure(const raft::trace::ClusterState& state, const raft::trace::TraceStore& store);

// As measure(), for a run of the Lab with these options. It has only the events to go by.
raft::Result<raft::Duration> measureProgram(const Symptom& symptom, const raft::trace::TraceStore& run,
                                            const raft::cluster::LabOptions& lab,
                                            const raft::cluster::RunChange& change,
                                            const std::function<bool(double)>& progress);

} // namespace ui::why
