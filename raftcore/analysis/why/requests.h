// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

namespace ui::why {

// The oldest request that has waited unusually long, at this node or else at any. Null if there is none.
const raft::trace::PendingRequest* overdueRequest(const raft::trace::ClusterState& state, bool isOfStream,
                                                  const raft::NodeId& node = {});
void answerRequest(const Evidence& evidence, std::uint64_t n, Answer& answer);

} // namespace ui::why
