// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/check/recoverywatch.h"
#include "raftcore/analysis/check/safetymonitor.h"
#include "raftcore/cluster/eventobserver.h"

#include <memory>
#include <vector>

namespace raft::scenario {

// Lets the monitors judge every event of a cluster, on the cluster's thread: of safety always, of progress after all was
// healed.
class MonitorObserver final : public cluster::EventObserver {
public:
    // At the end of the run, `undecided` gets the number of keys for which the linearizability check gave up.
    explicit MonitorObserver(std::uint64_t* undecided = nullptr) : m_undecided(undecided) { }

    void begin(const trace::Header& header) override
    {
        m_monitor = std::make_unique<check::SafetyMonitor>(header);
        m_recovery = std::make_unique<check::RecoveryWatch>(header);
        m_seen = 0;
    }
    void observe(const trace::Event& event, std::vector<trace::EventBody>& out) override
    {
        // The recorder numbers the findings of all observers but does not show them. They are no gaps in the trace.
        while (++m_seen < event.n)
            m_monitor->observe(trace::Event{m_seen, event.t, NodeId(), trace::Violated{}}, out);
        m_monitor->observe(event, out);
        m_recovery->observe(event, out);
    }
    // The same last event that a recording of the run gets.
    void conclude(Time end, std::vector<trace::EventBody>& out) override
    {
        observe(trace::Event{m_seen + 1, end, NodeId(), trace::Ended{}}, out);
        if (m_undecided != nullptr)
            *m_undecided = m_monitor->linearizability().undecided;
    }

private:
    std::uint64_t* m_undecided;
    std::unique_ptr<check::SafetyMonitor> m_monitor;
    std::unique_ptr<check::RecoveryWatch> m_recovery;
    std::uint64_t m_seen = 0; // the number of the latest event
};

// The observers of a new cluster.
inline std::vector<std::unique_ptr<cluster::EventObserver>> monitorsTelling(std::uint64_t* undecided)
{
    std::vector<std::unique_ptr<cluster::EventObserver>> observers;
    observers.push_back(std::make_unique<MonitorObserver>(undecided));
    return observers;
}

inline std::vector<std::unique_ptr<cluster::EventObserver>> monitors()
{
    return monitorsTelling(nullptr);
}

} // namespace raft::scenario
