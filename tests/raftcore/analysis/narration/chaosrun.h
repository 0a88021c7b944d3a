// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/soak/run.h"

namespace raft::test {

// A short run with random faults, snapshots and membership changes.
inline std::shared_ptr<const trace::TraceStore> chaosRun(std::uint64_t seed, const RuleBook& rules)
{
    using namespace std::chrono_literals;
    cluster::LabOptions like;
    like.nodes = 3 + seed % 3;
    like.rules = rules;
    like.snapshotEntries = 12;
    like.keptEntries = 2;
    const soak::Case chaos =
        seed % 4 == 3 ? soak::lostDisksCaseOf(seed, like, 5s) : soak::caseOf(seed, like, 5s);
    cluster::LabOptions options = chaos.lab;
    options.schedule = soak::scheduleOf(chaos.operations);
    cluster::Lab lab(options);
    constexpr std::uint64_t maxEvents = 15'000;
    lab.runUntil(chaos.length, [&lab] { return lab.trace()->size() > maxEvents; });
    return lab.trace();
}

} // namespace raft::test
