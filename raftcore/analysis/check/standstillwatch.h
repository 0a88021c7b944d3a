// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/event.h"

#include <map>

namespace raft::check {

// Finds a cluster that lost disks have stopped: no fault is active, yet a voter stays without its vote and
// nothing is committed.
class StandstillWatch {
public:
    void observe(const trace::Event& event);
    bool hasRecoveringNodes() const { return !m_recovering.empty(); }
    void restartClock(Time now) { m_since = now; } // something else explains the lack of progress
    bool isDue(Time now, Duration allowed) const { return !m_isReported && now - m_since >= allowed; }
    // The violation, if a voter of `configuration` is recovering. It is reported once for each standstill.
    std::optional<trace::Violated> report(const trace::Event& event, const Configuration& configuration,
                                          Duration allowed);

private:
    void noteDiskLost(const trace::Event& event);

    std::map<NodeId, std::uint64_t> m_recovering; // with the event that showed the loss
    Time m_since{};
    bool m_isReported = false;
};

} // namespace raft::check
