// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"

namespace ui {

// A step does not wait longer than this for something to happen. Some exercises rely on timeouts of minutes that
// never expire, and one key must not lead there.
inline constexpr std::chrono::seconds longestStepWait{10};

// The events of one step, as raft::trace::StepSplitter defines it.
struct StepSpan {
    std::uint64_t first = 0, last = 0;
    friend bool operator==(const StepSpan&, const StepSpan&) = default;
};

// Finds the steps of a run. It is cheap to make, and valid until the index changes.
class RunSteps {
public:
    explicit RunSteps(const raft::index::RunIndex& run);

    [[nodiscard]] std::optional<StepSpan> at(std::uint64_t n) const; // the latest that began up to event n
    [[nodiscard]] std::optional<StepSpan> after(std::uint64_t n) const;
    [[nodiscard]] std::uint64_t numberOf(StepSpan step) const { return m_firsts.countUpTo(step.first); }

private:
    [[nodiscard]] std::optional<StepSpan> from(std::uint64_t first) const;

    const raft::index::EventTable& m_events;
    raft::index::EventSet m_firsts;
};

// The steps in which one node takes part. It is cheap to make, and valid until the index changes.
class NodeSteps {
public:
    NodeSteps(const raft::index::RunIndex& run, const raft::NodeId& node);

    // The node's latest step up to event n, as far as it has come by then.
    [[nodiscard]] std::optional<StepSpan> at(std::uint64_t n) const { return around(m_own.before(n + 1), n); }
    // The latest in which its term, role, vote or log changed, or a client came or went. Heartbeats are no news.
    [[nodiscard]] std::optional<StepSpan> newsAt(std::uint64_t n) const
    {
        return around(m_news.before(n + 1), n);
    }
    // The latest in which it started or stopped, or changed its term or role.
    [[nodiscard]] std::optional<StepSpan> turnAt(std::uint64_t n) const
    {
        return around(m_turns.before(n + 1), n);
    }
    [[nodiscard]] const raft::index::EventSet& events() const { return m_own; }

private:
    [[nodiscard]] std::optional<StepSpan> around(std::uint64_t event, std::uint64_t n) const;

    RunSteps m_steps;
    raft::index::EventSet m_own, m_news, m_turns;
};

} // namespace ui
