// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/clusterstate.h"

// See as S1. One function turns the true state into what a node knows, and the views draw that like any other state.
// It copies only what it lists, so a new member of ClusterState cannot leak.
namespace ui::scene {

struct Viewpoint {
    raft::NodeId node{};       // empty for the truth
    raft::PacketId arriving{}; // If there is such a packet, Ask me asks what the node will do with it.
    friend bool operator==(const Viewpoint&, const Viewpoint&) = default;
};

// Shares of a link. A node's packets have faded at the first, and those that it receives appear at the second.
inline constexpr double sight = 0.55;
inline constexpr double firstSeenAt = 0.8;

// How long a packet takes if nothing is wrong. A node's own packets are drawn at this pace, whatever becomes of them.
raft::Duration usualFlightOf(const raft::trace::Header& header);

// Empty unless the run lacks what its nodes knew.
Text obstacleToViewpoints(const raft::trace::Header& header);

// The state has no faults, and `t` is the playhead.
// * The other nodes have the term that they last claimed. A leader knows their logs up to matchIndex.
// * The node's own packets are in flight until they are out of sight, but at least for `stay`.
// * The packets that it has received have ended.
raft::trace::ClusterState stateKnownFrom(const Viewpoint& viewpoint, const raft::trace::ClusterState& truth,
                                         const raft::trace::Header& header, raft::Time playhead,
                                         raft::Duration stay = {});

Text aboutCover(const raft::NodeId& viewpoint); // on a view that knows more

// These take such a state, or a node of one.
bool isTakenForLeader(const raft::trace::NodeState& node, const raft::trace::ClusterState& state);
Text viewpointNotice(const raft::trace::ClusterState& state, const Text& wayBack); // empty for the truth
Text termNews(const raft::trace::NodeState& own);                                  // "learned term 2 from S3"
Text aboutHearsay(const raft::trace::NodeState& node, const raft::trace::ClusterState& state);
Text aboutKnownLog(const raft::trace::NodeState& node, const raft::trace::ClusterState& state);

} // namespace ui::scene
