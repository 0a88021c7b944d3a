// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/draft.h"

// How a leader lost its office, once or again and again.
namespace ui::why {

// One claim about how it ended, or that the voters have left it.
void tellEndOfLeadership(Draft& draft, const raft::index::Reign& leadership);
void tellChallenge(Draft& draft,
                   const raft::index::Reign& leadership); // the election that unseated it, if one did
void blameEndOfLeadership(Draft& draft, const raft::index::Reign& leadership);
void answerLostOffice(Draft& draft, const raft::index::Reign& leadership);

// The leaders that stepped down lately, oldest first. Empty unless that keeps happening by itself.
std::vector<const raft::index::Reign*> repeatedStepDowns(const Evidence& evidence);
void answerUnstable(Draft& draft);

} // namespace ui::why
