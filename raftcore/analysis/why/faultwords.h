// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/fault.h"

// Faults as parts of a sentence. The labels of Narrator::fault() are too terse for that.
namespace ui::why {

// "the link S1 → S3 is cut". With several `nodes`, each of them has this fault: "S1 and S2 are down".
Text faultClause(const raft::trace::Fault& fault, const std::vector<raft::NodeId>& nodes = {});
// The same fault on another node.
raft::trace::Fault onNode(raft::trace::Fault fault, const raft::NodeId& node);
// What follows "without": "the crash of S1 and S2", "the partition and the packet loss".
Text faultNames(const std::vector<raft::trace::Fault>& faults);

} // namespace ui::why
