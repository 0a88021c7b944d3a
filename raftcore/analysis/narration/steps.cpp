// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/steps.h"

namespace ui {

using raft::trace::StepPart;

RunSteps::RunSteps(const raft::index::RunIndex& run)
    : m_events(run.events())
    , m_firsts(m_events,
               [](const raft::index::EventClass& event) { return event.label.step == StepPart::First; })
{ }

std::optional<StepSpan> RunSteps::at(std::uint64_t n) const
{
    return from(m_firsts.before(n + 1));
}

std::optional<StepSpan> RunSteps::after(std::uint64_t n) const
{
    return from(m_firsts.after(n));
}

std::optional<StepSpan> RunSteps::from(std::uint64_t first) const
{
    if (first == 0)
        return std::nullopt;
    const std::uint64_t next = m_firsts.after(first);
    std::uint64_t last = next == 0 ? m_events.size() : next - 1;
    while (m_events.classOf(last).label.step == StepPart::None)
        --last;
    return StepSpan{first, last};
}

} // namespace ui
