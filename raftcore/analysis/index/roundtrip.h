// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/linkeffect.h"
#include "raftcore/trace/clusterstate.h"

// A commit waits for the nearest voters that make a majority with the leader, and not for the others.
namespace raft::index {

struct RoundTrip {
    Duration time{};                // there and back by the links' delays, without jitter and disks
    std::vector<NodeId> deciding{}; // the voters at that distance; empty if the leader needs no other
    std::vector<NodeId> farther{};  // the voters in touch that it does not wait for
};

// One way, without jitter. `distance` is the delay between the data centers of the link's ends, if they have one.
Duration delayOf(const LinkEffect& link, std::optional<Duration> distance, Duration usualDelay);

// The longest round trip that a commit needs if this node leads. Nothing if too few voters can acknowledge its entries.
std::optional<RoundTrip> roundTripOfCommit(const trace::ClusterState& state, const NodeId& leader,
                                           Duration usualDelay);

} // namespace raft::index
