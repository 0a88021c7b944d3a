// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/answer.h"
#include "raftcore/trace/clusterstate.h"
#include "raftcore/trace/store.h"

// How a run ended.
namespace ui::why {

// The last event before the nodes were shut down with the program. That says nothing about the cluster.
std::uint64_t lastEventOfRun(const raft::trace::TraceStore& store);

// The question to ask if the cluster cannot commit at `now`, and it is not just in the middle of an election or of
// replicating. Unless there is no leader, this reads only the newest events.
std::optional<Question> questionIfStuck(const raft::trace::ClusterState& state, raft::Time now,
                                        const std::shared_ptr<const raft::trace::TraceStore>& store);

} // namespace ui::why
