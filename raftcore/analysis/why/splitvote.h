// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

namespace ui::why {

// Begins the answer and returns true if several nodes that could win are candidates in the newest term.
bool tellRivals(const Evidence& evidence, Answer& answer);
// The split votes that came before the victory of event `won`, and the candidates that lost for their logs.
void tellFailedElections(const Evidence& evidence, std::uint64_t won, Answer& answer);

} // namespace ui::why
