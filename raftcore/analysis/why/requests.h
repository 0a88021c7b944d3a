// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/draft.h"

namespace ui::why {

// The oldest request that has waited unusually long, at this node or else at any. Null if there is none.
const raft::trace::PendingRequest* overdueRequest(const raft::trace::ClusterState& state, bool isOfStream,
                                                  const raft::NodeId& node = {});
// The oldest overdue write at a node that this leader reaches, if no write has been accepted since. Or else null.
const raft::trace::PendingRequest* stalledWrite(const raft::trace::ClusterState& state,
                                                const raft::trace::NodeState& leader);
// The leader's oldest uncommitted entry belongs to the stream of writes, and has not waited long. That is no news.
bool isStreamFlowing(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader);
// A client's latest request, if that was a read that has lately returned an old value. Otherwise null.
const raft::trace::ClientRequestView* recentStaleRead(const Evidence& evidence);

void answerRequest(Draft& draft, const raft::trace::Event& asked);

} // namespace ui::why
