// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/symptom.h"

namespace raft::cluster {
struct LabOptions;
} // namespace raft::cluster

// Checks a suspected cause by running the Lab without it.
namespace ui::why {

// A fault, by the commands that injected it, a rule that is off, or a timer setting.
struct Suspicion {
    std::vector<std::uint64_t> commands{};
    std::optional<raft::Rule> rule{};
    bool isLikely = true; // else it is tried only if the likely ones are not enough, and only along with them
    raft::cluster::TimerChange timers{};
    [[nodiscard]] bool isSetting() const { return rule || timers != raft::cluster::TimerChange(); }
    friend bool operator==(const Suspicion&, const Suspicion&) = default;
};

struct Claim {
    Symptom symptom;
    std::vector<Suspicion> suspicions;
    std::uint64_t rulesFrom = 0;   // the event after which a rule or timer is changed
    std::uint64_t lastCommand = 0; // the event of the last command that is repeated
    std::uint64_t standsAt =
        0; // an event at which all likely faults still act, if healing them can end the symptom
    bool isStandstill = false; // They make a step impossible, and not only slow or unlikely.

    // The same claim at another playhead. Its proof can differ, because the symptom is looked for at another time.
    [[nodiscard]] bool isSimilar(const Claim& other) const;
    friend bool operator==(const Claim&, const Claim&) = default;
};

struct Proof {
    struct Cause {
        std::vector<std::size_t> suspicions; // the symptom is gone without all of them, and not without fewer
        raft::cluster::RunChange change;
    };
    std::vector<Cause> causes{};
    Text obstacle{}; // why there is no result, as a sentence; the claim then remains an estimate
};

// A symptom that lasts counts as gone if it lasts at most half as long. Nothing means cancelled. Any thread.
// `ofProgram` is as in ChangedRunOptions.
std::optional<Proof> prove(const Claim& claim, const raft::trace::TraceStore& run,
                           const std::function<bool(double)>& progress = {},
                           const raft::cluster::LabOptions* ofProgram = nullptr);

using Prover = std::function<Proof(const Claim&)>;
// Runs the experiments at once, and each of them only once. The run must outlive the result.
Prover proverFor(const raft::trace::TraceStore& run);

} // namespace ui::why
