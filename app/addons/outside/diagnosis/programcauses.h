// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/vocabulary.h"
#include "raftcore/analysis/why/evidence.h"

// Another program gives no reasons, so no cause can be estimated. But where its nodes run in a Lab, it can run again
// without each fault.
namespace addon::diagnosis {

// Adds the faults that such an experiment confirms to an answer, or the diagnosis if a correct Raft would have made
// progress despite them. `evidence.prover` must be able to repeat the run.
void tellProgramCauses(const Evidence& evidence, Answer& answer);

} // namespace addon::diagnosis
