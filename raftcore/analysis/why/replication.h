// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

namespace ui::why {

// How an entry gets from a leader to one other node, and the word of it back.

const raft::trace::ProgressView* progressOf(const raft::trace::NodeState& leader, const raft::NodeId& peer);
// The talk about an entry, since it entered the leader's log or the leader was elected.
std::map<raft::NodeId, Talk> talksAbout(const Evidence& evidence, const raft::trace::NodeState& leader, raft::Index index);
// Why a node does not hold it.
Reason entryWaits(const Evidence& evidence, const raft::trace::NodeState& leader, const raft::trace::NodeState& peer, raft::Index index, const Talk& talk);
// Why a voter does not count for it yet.
Reason missing(const Evidence& evidence, const raft::trace::NodeState& leader, const raft::NodeId& voter, raft::Index index, const Talk& talk);
// Whom a leader hears, when its messages get to a majority and only the answers do not come back; else nothing.
std::optional<std::vector<raft::NodeId>> hearsOnly(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader);
// Its entries arrive at a voter that has lost its disk, or whose replies do not get back.
bool reachesInVain(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader);
// How far the leader counts a voter's log: its own as far as it is durable, and nothing of a recovering node.
raft::Index matchOf(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader, const raft::NodeId& voter);
// The event since which the leader has been replicating an entry: its append, or the leader's election.
std::uint64_t replicatingSince(const Evidence& evidence, const raft::trace::NodeState& leader, raft::Index index);
// A generous bound on how long a healthy follower takes to acknowledge an entry.
raft::Duration usualReplicationTime(const Evidence& evidence);

} // namespace ui::why
