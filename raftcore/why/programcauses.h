// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/why/evidence.h"

// Another program gives no reasons, so no cause can be estimated. But where its nodes run in a Lab, it can run again
// without each fault.
namespace ui::why {

// Adds the faults that such an experiment confirms to an answer, or the diagnosis if a correct Raft would have made
// progress despite them. `evidence.prover` must be able to repeat the run.
void tellProgramCauses(const Evidence& evidence, Answer& answer);

// As measure(), for a run of the Lab with these options. It has only the events to go by.
raft::Result<raft::Duration> measureProgram(const Symptom& symptom, const raft::trace::TraceStore& run,
                                            const raft::cluster::LabOptions& lab,
                                            const raft::cluster::RunChange& change,
                                            const std::function<bool(double)>& progress);

} // namespace ui::why
