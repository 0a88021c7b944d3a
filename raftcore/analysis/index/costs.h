// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/durations.h"
#include "raftcore/analysis/index/phases.h"

#include <set>

namespace raft::index {

// What one action has cost. Its row lasts until the next action, so the rows of a run add up to that run.
struct Cost {
    std::size_t action = 0; // into Actions::all()
    Time from{}, until{};
    std::optional<Duration> lasted{}; // its faults; none if it has none
    bool isActive = false;
    std::uint64_t rounds = 0;
    std::vector<std::size_t> alsoActive{}; // earlier actions whose faults acted when it began

    // An outage belongs wholly to the row in which it begins.
    std::size_t firstOutage = 0, outages = 0; // into Timeline::outages()
    Duration inOutages{};

    // A request belongs to the row in which it was sent, or to the action that caught it on its usual way.
    std::uint64_t failed = 0;     // replies that were no acceptance
    std::uint64_t unanswered = 0; // attempts without a reply, …
    std::uint64_t hanging = 0;    // … and those of them that are overdue and were not retried

    // Of the accepted writes that were sent in the row while its faults acted.
    std::uint64_t writes = 0;
    std::optional<Duration> medianWrite{};
    std::optional<Duration> usualWrite{}; // the median of the latest earlier row that still applies

    [[nodiscard]] bool isSlower() const;
    // Time in outages counts first, then failed and hanging requests, then slower writes.
    [[nodiscard]] bool costsLessThan(const Cost& other) const;
    friend bool operator==(const Cost&, const Cost&) = default;
};
using Costs = std::vector<Cost>; // by action, so there is at least one

// Reads each request of a run once, as long as it is asked about later and later events of that run.
class CostLedger {
public:
    // The costs as they were known after event n, at the time `now`.
    Costs costsAt(const Timeline& timeline, std::uint64_t n, Time now);

private:
    struct Tally {
        std::uint64_t failed = 0, retried = 0;
        Durations writes{};
    };
    void readUpTo(const Timeline& timeline, std::uint64_t n);

    std::uint64_t m_read = 0; // the event
    std::size_t m_attempts = 0, m_replies = 0;
    std::vector<Tally> m_tallies; // by action
    std::multiset<Time> m_open;   // when each is due
};
Costs costsAt(const Timeline& timeline, std::uint64_t n, Time now);

std::span<const Outage> outagesOf(const Timeline& timeline, const Cost& cost);
const Outage* longestOutageOf(const Timeline& timeline, const Cost& cost, Time now); // or null
Phases phasesOf(const Timeline& timeline, const Cost& cost, Time now);               // of all its outages
const Cost* highestOf(const Costs& costs); // null if no row has cost anything

// What became of the requests that were sent during an outage, or that it caught on their usual way.
struct AffectedRequests {
    std::uint64_t delayed = 0; // accepted after it
    std::uint64_t rejected = 0, timedOut = 0;
    std::uint64_t unknown = 0; // for another reason than a timeout, such as a crash of their node
    std::uint64_t unanswered = 0;
};
std::vector<AffectedRequests> requestsByOutage(const Timeline& timeline);

} // namespace raft::index
