// SPDX-License-Identifier: MIT
#include "raftcore/cluster/recorder.h"

#include <utility>

namespace raft::cluster {

std::uint64_t Recorder::record(Time t, const NodeId& node, trace::EventBody body, std::uint64_t order)
{
    trace::Event event{0, t, node, std::move(body), order};
    if (m_aside) {
        m_aside(std::move(event));
        return 0;
    }
    event.n = m_store->append(event);
    for (const auto& observer : m_observers)
        observer->observe(event, m_added);
    if (m_watcher)
        m_watcher(event);
    if (!m_added.empty())
        recordRemarks(t);
    return event.n;
}

void Recorder::conclude(Time end)
{
    for (const auto& observer : m_observers)
        observer->conclude(end, m_added);
    recordRemarks(end);
}

// What observers add is a remark on an event and is not judged again: so this ends.
void Recorder::recordRemarks(Time t)
{
    for (trace::EventBody& added : std::exchange(m_added, {})) {
        trace::Event remark{0, t, NodeId(), std::move(added)};
        remark.n = m_store->append(t, remark.node, remark.body);
        if (m_watcher)
            m_watcher(remark);
    }
}

void Recorder::repeat(const trace::Event& event, bool keep)
{
    if (keep)
        m_store->append(event);
    // What the observers said about it follows as an event of its own.
    if (std::holds_alternative<trace::Violated>(event.body))
        return;
    for (const auto& observer : m_observers)
        observer->observe(event, m_added);
    m_added.clear();
}

} // namespace raft::cluster
