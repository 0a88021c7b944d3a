// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

namespace ui::why {

// Answers about entries and how they get to other nodes.
void answerNotCommitted(const Evidence& evidence, const EntryRef& entry, Answer& answer);
void answerCommitted(const Evidence& evidence, const EntryRef& entry, Answer& answer);
void answerNotApplied(const Evidence& evidence, const EntryRef& entry, Answer& answer);
void answerRemoved(const Evidence& evidence, const EntryRef& entry, Answer& answer);
void answerMissing(const Evidence& evidence, const EntryRef& entry, Answer& answer);
void answerCompacted(const Evidence& evidence, const EntryRef& entry, Answer& answer);
void answerBehind(const Evidence& evidence, const raft::NodeId& node, Answer& answer);

// What took away the entry that stood at this index last; 0 = nothing did. `appended`: when that entry had come.
std::uint64_t truncationOf(const Evidence& evidence, const EntryRef& entry, std::uint64_t* appended = nullptr);
// How far a node's log is committed. After a restart, that can be well beyond its own commit index.
raft::Index committedIn(const raft::trace::ClusterState& state, const raft::trace::NodeState& node);
// The first entry that a leader has yet to commit, or else the first that it does not know to be committed.
raft::Index awaitedBy(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader);
// Whom a node takes for the leader: itself, whom it follows, or else the leader of the highest term.
const raft::trace::NodeState* leaderFor(const raft::trace::ClusterState& state, const raft::NodeId& node);
// The request that an entry came from, if it still waits for its reply.
const raft::trace::PendingRequest* requestFor(const raft::trace::ClusterState& state, const raft::Entry& entry);
Reason ownTermOnlyReason(); // the rule of Figure 8

} // namespace ui::why
