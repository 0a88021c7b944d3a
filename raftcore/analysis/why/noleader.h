// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

namespace ui::why {

void answerNoLeader(const Evidence& evidence, Answer& answer);
// Continues another answer with that one.
void tellNoLeader(const Evidence& evidence, Answer& answer);
// Fills in the answer and returns true if no node can win an election in time as things stand.
bool tellBlockedElection(const Evidence& evidence, Answer& answer);

} // namespace ui::why
