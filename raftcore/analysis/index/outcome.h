// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace raft::index {

class RunIndex;

// The safety monitor's result. The index does not judge, so the caller supplies it.
struct SafetyResult {
    enum class Scope : std::uint8_t {
        Whole,
        Partial, // the trace lacks the facts that some properties need
        Pending, // the monitor has not finished
    };
    std::uint64_t violations = 0;
    std::uint64_t excused = 0; // of those: caused by a fault outside Raft's model
    Scope scope = Scope::Whole;
};

// One figure of a run's outcome.
struct OutcomeRow {
    std::string key;                     // its name in JSON
    std::string label, text;             // in the user's language
    std::optional<std::int64_t> value{}; // a count or microseconds; none if unknown or never measured
};

// The outcome of a run as far as it is indexed. Every run has the same rows in the same order.
std::vector<OutcomeRow> outcomeOf(const RunIndex& run, const SafetyResult& safety, Time until = {});

} // namespace raft::index
