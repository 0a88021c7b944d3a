// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

// The classic ways in which one node disturbs a cluster, or fails to: it comes back after a separation, its clock
// runs fast, or it is a slow leader. Each sentence is empty unless the run shows its story.
namespace ui::why {

// A node raised its term while it was separated from a healthy leader, and deposed that leader afterwards.
struct Comeback {
    raft::trace::Event firstRise; // of the node's term
    raft::Time reconnected{};
    raft::Term term; // that the leader saw
};
// `elected` and `end` are the events that began and ended the leadership.
std::optional<Comeback> comebackOf(const Evidence& evidence, const raft::trace::Event& elected,
                                   const raft::trace::Event& end);
// A node came back during the leadership that began with event `elected`, and PreVote made that harmless.
Text harmlessComebackWords(const Evidence& evidence, const raft::trace::NodeState& leader,
                           std::uint64_t elected);

// Whether a majority answered the leader during the election timeout before this event of its own.
bool wasHealthy(const Evidence& evidence, const raft::trace::Event& event);
bool isFastClock(const raft::trace::Fault& fault, const raft::NodeId& node);
bool isSlowClock(const raft::trace::Fault& fault, const raft::NodeId& node);
bool isSlowNode(const raft::trace::Fault& fault, const raft::NodeId& node);
// The winner of event `won` had timed out by a fast clock.
Text earlyTimeoutWords(const Evidence& evidence, const raft::NodeId& winner, std::uint64_t won);
// A fast clock, or the slowness of the leader, has not led to an election.
Text toleratedWords(const Evidence& evidence, const raft::trace::ActiveFault& fault,
                    const raft::trace::NodeState& leader);

} // namespace ui::why
