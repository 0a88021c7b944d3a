// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <optional>
#include <vector>

namespace raft::index {

// The latest change from outside before an outage. It is the likely cause, but only Why tests that.
struct Trigger {
    enum class Kind : std::uint8_t { None, Fault, Heal, Transfer, Timeout, Members, Settings };
    Kind kind = Kind::None;
    Time at{};
    std::uint64_t event = 0;
    friend bool operator==(const Trigger&, const Trigger&) = default;
};

// What became of the requests that failed during an outage or waited for its end.
struct AffectedRequests {
    std::uint64_t delayed = 0; // accepted after it
    std::uint64_t rejected = 0, timedOut = 0;
    std::uint64_t unknown = 0; // for another reason than a timeout, such as a crash of their node
    std::uint64_t unanswered = 0;
    friend bool operator==(const AffectedRequests&, const AffectedRequests&) = default;
};

struct ElectionStep {
    Time at{};
    std::uint64_t event = 0;
    NodeId node;
    Term term;
    friend bool operator==(const ElectionStep&, const ElectionStep&) = default;
};

// A period after the first election in which the cluster serves no write. OutageTracker has the rule.
struct Outage {
    Time from{};
    std::optional<Time> until{};        // none: it still lasts
    std::uint64_t began = 0, ended = 0; // the events; 0 = not ended
    bool lacksLeader = false;           // For some of it, no leader could commit. Otherwise it is a stall.
    bool endsWithCommit = false;        // Otherwise it ends because a leader can commit and no write waits.
    Trigger trigger{};
    std::vector<std::size_t> faults{}; // all that were active during it; into Timeline::faults()
    AffectedRequests requests{};

    // The phases of its election. Nodes that are cut off from a connected majority take no part in it.
    std::optional<ElectionStep> noticed{}; // the first election timeout
    std::vector<Term> failedTerms{};       // ascending; Leadership::elections() tells why they failed
    std::optional<ElectionStep> won{};     // the last election that was won

    // Its length if the run is considered up to `now`.
    [[nodiscard]] Duration length(Time now) const;
    friend bool operator==(const Outage&, const Outage&) = default;
};
using Outages = std::vector<Outage>; // They are in order, and do not overlap.

const Outage* outageAt(const Outages& outages, Time time); // or null
// The one that has the most time within a period, or null. Of equal ones, it is the first.
const Outage* longestOutage(const Outages& outages, Time from, Time to);
Duration timeInOutages(const Outages& outages, Time from, Time to);

} // namespace raft::index
