// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/estimate.h"

// How a leader lost its office, once or again and again.
namespace ui::why {

// The event that ended the leadership that began with `elected`, if it has ended.
std::optional<raft::trace::Event> endOfLeadership(const Evidence& evidence,
                                                  const raft::trace::Event& elected);
// The faults, timers or rules that unseated the leader of event `elected`, if any did by event `upTo` (0 = now).
void tellLeaderLoss(const Evidence& evidence, std::uint64_t elected, Answer& answer, std::uint64_t upTo = 0);
// The same for the last leader before event n, if that event is recent.
void tellRecentLeaderLoss(const Evidence& evidence, std::uint64_t n, Answer& answer);
// What keeps a leader's heartbeats from a follower.
void tellSilence(const Evidence& evidence, const raft::trace::NodeState& leader, const Diagnosis& diagnosis,
                 const Symptom& symptom, Answer& answer);
// The election timeout that led up to an event of a node.
Period timeoutBefore(const Evidence& evidence, const raft::NodeId& node, std::uint64_t n, bool hasFailed);

// The events at which leaders stepped down lately, oldest first. Empty unless that keeps happening by itself.
std::vector<std::uint64_t> repeatedStepDowns(const raft::trace::ClusterState& state,
                                             const raft::trace::TraceStore& store);
// Returns false if the leader does not keep changing.
bool answerUnstable(const Evidence& evidence, Answer& answer);

} // namespace ui::why
