// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/vocabulary.h"
#include "raftcore/analysis/why/diagnoser.h"
#include "raftcore/analysis/why/programruns.h"

namespace addon::diagnosis {

class Ledger;

// Answers a question about any run. Where another program has failed or stands still, its diagnosis is the answer.
Answer answerOrDiagnose(const Question& question, const Evidence& evidence);
// Reads a growing trace, so that the answer comes quickly when the run ends.
const Ledger& readAhead(Memory& memory, const raft::trace::TraceStore& store, std::uint64_t last);
Diagnoser diagnoserOfPrograms();
// Fills in the findings too. It has none if the run is healthy.
void answerFailure(const Evidence& evidence, Answer& answer);

} // namespace addon::diagnosis
