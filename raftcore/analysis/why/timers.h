// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/estimate.h"

// Timer settings as suspects. They are checked in the Lab like faults, by running with the usual value instead.
namespace ui::why {

struct TimerSuspect {
    raft::cluster::TimerChange change;
    Text name; // of the value in this run: "a heartbeat interval of 140 ms"
};

// The timers that leave less room for a late step than the usual ones do.
std::vector<TimerSuspect> timerSuspects(const Evidence& evidence, const Estimate& estimate,
                                        Symptom::Kind kind);
TimerSuspect narrowTimeouts(const raft::RaftTuning& tuning); // They make candidates collide.
Text timerNames(const raft::cluster::TimerChange& change);

} // namespace ui::why
