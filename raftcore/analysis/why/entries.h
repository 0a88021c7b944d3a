// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/draft.h"

// Answers about an entry in the log of a node.
namespace ui::why {

void answerNotCommitted(Draft& draft, const raft::trace::NodeState& node, raft::Index index);
void answerNotApplied(Draft& draft, const raft::trace::NodeState& node);
// Returns the truncation that last removed an entry at this index, or 0 if there was none.
std::uint64_t tellRemovedEntry(Draft& draft, const raft::trace::NodeState& node, raft::Index index);
void answerRemoved(Draft& draft, const raft::trace::NodeState& node, raft::Index index);
void answerMissing(Draft& draft, const raft::trace::NodeState& node, raft::Index index);
void answerCompacted(Draft& draft, const raft::trace::NodeState& node, raft::Index index);
void answerBehind(Draft& draft, const raft::trace::NodeState& node);

// How far a node's log is committed. After a restart, that can be well beyond its own commit index.
raft::Index committedIn(const raft::trace::ClusterState& state, const raft::trace::NodeState& node);
// The first entry that a leader has yet to commit, or else the first that it does not know to be committed.
raft::Index awaitedBy(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader);

} // namespace ui::why
