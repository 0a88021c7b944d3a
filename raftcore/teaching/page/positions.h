// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/position.h"
#include "raftcore/consensus/result.h"
#include "raftcore/teaching/page/value.h"

// Positions for the page, as resources/page/position.js describes them.
namespace raft::page {

Result<Value> answersAbout(std::string_view logs, bool backtracksFast);
Value examplesOfLogs();

// The members of the link that plays a demonstration, and the way back from them.
Value linkOf(const position::Demonstration& demonstration);
Result<position::Demonstration> demonstrationOf(std::string_view logs, std::string_view show,
                                                position::EntryId entry);

} // namespace raft::page
