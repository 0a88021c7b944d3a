// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/estimate.h"

// How a leader lost its office, once or again and again.
namespace ui::why {

// The event that ended the leadership that began with `elected`, if it has ended.
std::optional<raft::trace::Event> endOfLeadership(const Evidence& evidence,
                                                  const raft::trace::Event& elected);
// Tells what unseated the leader of event `elected`, if anything did by event `upTo` (0 = now). If that is a classic
// story, this returns a sentence that names it, for the beginning of the answer.
[[nodiscard]] Text tellLeaderLoss(const Evidence& evidence, std::uint64_t elected, Answer& answer,
                                  std::uint64_t upTo = 0);
// For how long the previous leader stayed in office after the victory of event `won`, if it did and has left since.
void tellOverlap(const Evidence& evidence, std::uint64_t won, Answer& answer);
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
