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

} // namespace ui
