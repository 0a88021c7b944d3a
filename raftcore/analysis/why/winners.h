// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

namespace ui::why {

// Each node's votes in a new term, under the present faults, from the most up-to-date log to the least.
void answerWinners(const Evidence& evidence, Answer& answer);

Text nodesInOrder(const raft::trace::ClusterState& state,
                  const std::vector<raft::NodeId>& nodes); // the cluster's order

} // namespace ui::why
