// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/document/forker.h"
#include "raftcore/scenario/runner.h"
#include "ui/dialogs/whatifdialog.h"

namespace app {

// A run by what made it: given to a Lab, it is that run again.
struct RunPlan {
    raft::cluster::LabOptions options;
    std::vector<raft::cluster::Planned> schedule;
    std::size_t ofPackets = 0; // commands on single packets, which are others there: they were left out
};

// The same run with one thing different. Its commands are given at their times, for the places between events at which they
// were given are others now; what a person did after `until` is left out.
RunPlan differing(RunPlan plan, const ui::WhatIf& difference, raft::Time until);

// What was done in a live cluster or in a recording, as a plan for the Lab: the same timings, the same commands at the same
// times. The error says for a person why there is none. Any thread; takes as long as the run in the Lab.
raft::Result<RunPlan> planOf(const raft::trace::TraceStore& run, raft::Time until, const raft::scenario::Progress& progress = {});

// Such a run with one rule switched. It is the same, event by event, until that rule first matters.
Forker::Make withRule(std::shared_ptr<const raft::trace::TraceStore> run, ui::whatif::Rule rule, std::uint64_t last, raft::Time until);

// Runs a plan up to an instant.
Forker::Make madeOf(RunPlan plan, raft::Time until);

} // namespace app
