// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/draft.h"

// When an entry was committed for the first time, and what became of it.
namespace ui::why {

void answerCommitted(Draft& draft, const raft::trace::NodeState& node, raft::Index index);
// Who first committed the entry that this node has at that index. Returns that event, or 0 if the run does not show it.
std::uint64_t tellFirstCommit(Draft& draft, const EntryRef& ref);
// Who committed another entry at that index. Only a run with a violation has one.
void tellRivalCommit(Draft& draft, const EntryRef& ref);
// Tells of a committed entry that another one has replaced, and returns true, if the run has one.
bool tellReplacedCommit(Draft& draft);

} // namespace ui::why
