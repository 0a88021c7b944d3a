// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/conditions.h"

// Turns what an answer suspects into claims that the Lab can check, and says what came of the check.
namespace ui::why {

// A symptom that has lasted since event `since`, or 0 for lately, and that may go on after the playhead.
Symptom lastingSymptom(const Evidence& evidence, Symptom::Kind kind, const raft::NodeId& node = {},
                       raft::Index index = {}, std::uint64_t since = 0);
// A symptom that happened at event n, to the leader of event `elected` if it is about one.
Symptom pastSymptom(const Evidence& evidence, Symptom::Kind kind, std::uint64_t n, std::uint64_t elected = 0);

// The `command` event that is to blame for a fault, or 0 if there is none.
std::uint64_t commandOf(const Evidence& evidence, const raft::trace::ActiveFault& fault);

struct Checked {
    std::vector<bool> isNamed;       // for each suspicion
    bool isEstimate = false;         // else an experiment confirmed those that are named
    std::vector<Reason> experiments; // one for each cause
};
// `faults` lists those of each suspicion. For an estimate, the answer's limit says why it is one.
using SuspectedFaults = std::vector<std::vector<raft::trace::Fault>>;
// With `isOnlyLate`, the symptom would also end without any change.
Checked check(const Evidence& evidence, Claim claim, const SuspectedFaults& faults, Answer& answer,
              bool isOnlyLate = false);
// "Checked in the Lab: without the partition, …", with the experiment that shows it.
Reason experimentReason(const Claim& claim, const Proof::Cause& cause, const SuspectedFaults& suspected,
                        const Text& outcome);
// The event after which a changed rule or timer has time to take effect before the symptom.
std::uint64_t settledBefore(const Evidence& evidence, const Symptom& symptom);

// Names those of these rules that are off on a node and cause the symptom, if turned on after event `from`.
// Returns whether it named any.
bool tellRulesOff(const Evidence& evidence, const Symptom& symptom, const std::vector<raft::Rule>& rules,
                  std::uint64_t from, Answer& answer);
// The same for a violation, which a fault outside Raft's model can cause too.
bool tellViolationCauses(const Evidence& evidence, std::uint64_t n, Answer& answer);

} // namespace ui::why
