// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/timers.h"

// Puts a diagnosis into words.
namespace ui::why {

// Appends those causes to the verdict that an experiment confirms, links to each of them among the reasons, and says
// what to do. Returns whether it named any.
bool tellDiagnosis(const Evidence& evidence, const Diagnosis& estimated, const Symptom& symptom,
                   Answer& answer);
// The same for timer settings alone.
bool tellTimerCauses(const Evidence& evidence, const std::vector<TimerSuspect>& timers,
                     const Symptom& symptom, Answer& answer);
// Whether the answer names one of the estimated causes that passes a test for this node.
bool isNamed(const Diagnosis& diagnosis, const Answer& answer,
             bool (*isKind)(const raft::trace::Fault&, const raft::NodeId&), const raft::NodeId& node);
Text causeSentence(const TextList& all, bool isEstimate);
// The timers that only this node has, if any.
void tellOwnTimers(const raft::trace::NodeState& node, std::vector<Reason>& reasons);
// Why nodes are down or paused; if there are many, only which ones.
void tellNotRunning(const Evidence& evidence, const std::vector<raft::NodeId>& nodes, Answer& answer);
void tellLostWrites(const Evidence& evidence, const raft::trace::NodeState& node,
                    std::vector<Reason>& reasons);

Reason faultReason(const raft::trace::ActiveFault& fault);
Text waitWords(Wait wait); // The sentence must call it an estimate.
// A node's election timeout as the other nodes experience it, clock drift included: "150 ms to 300 ms".
Text timeoutWords(const raft::trace::ClusterState& state, const Estimate& estimate);

} // namespace ui::why
