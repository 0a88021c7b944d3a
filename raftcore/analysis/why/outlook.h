// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/lab/lab.h"
#include "raftcore/cluster/stepgoal.h"
#include "raftcore/text/text.h"

namespace ui::why {

// Whether an event will come if the user does nothing.
struct Outlook {
    std::optional<raft::Time> at; // when it comes
    raft::Text answer;            // otherwise: "Nothing will be committed, because …"
};

// Runs a fork ahead to find that out. An answer says "in the next …" unless waiting longer cannot change it.
class LookAhead {
public:
    using Until = raft::cluster::command::Step::Until;
    using IsCanceled = std::function<bool()>;

    // An election and a commit take about this many waits in a row, for timers, packets and disks.
    static constexpr int waitsInARow = 10;
    // This covers the timers of another program, which are unknown.
    static constexpr raft::Duration shortestLook = std::chrono::seconds(10);

    explicit LookAhead(std::unique_ptr<raft::cluster::Lab> fork) : m_lab(std::move(fork)) { }

    // Brings the fork to event n of the original. False if it is beyond that event, or does not get there.
    bool catchUp(std::uint64_t n, const IsCanceled& isCanceled);
    Outlook find(Until until, const IsCanceled& isCanceled); // The fork stops at the event.

private:
    std::unique_ptr<raft::cluster::Lab> m_lab;
    raft::cluster::StepGoal m_goal;
    std::uint64_t m_seen = 0; // the last event that m_goal has seen
};

} // namespace ui::why
