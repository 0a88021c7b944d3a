// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/programruns.h"

namespace ui::why {

namespace observed {
class Ledger;
} // namespace observed

// Answers a question about any run. Where another program has failed or stands still, its diagnosis is the answer.
Answer answerOrDiagnose(const Question& question, const Evidence& evidence);
// Reads a growing trace, so that the answer comes quickly when the run ends.
const observed::Ledger& readAhead(Memory& memory, const raft::trace::TraceStore& store, std::uint64_t last);
// Fills in the findings too. It has none if the run is healthy.
void answerFailure(const Evidence& evidence, Answer& answer);

} // namespace ui::why
