// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/exam/items.h"
#include "raftcore/outside/program.h"

namespace raft::exam {

// Directs one attempt at an item, on the thread of the program. Others may read it once its cluster has ended.
class Examiner final : public outside::Pilot {
public:
    explicit Examiner(Item item) : m_item(std::move(item)) { }

    std::optional<Time> steer(Time now, const trace::TraceStore& run, Controls& controls) override;
    outside::OutsideCluster::State result() const override { return m_result; }

    bool isProven() const { return m_isProven; } // the failure is a violation, and not only a missed deadline
    const std::string& reason() const { return m_reason; }

private:
    void begin(const trace::Header& header, Controls& controls);
    void read(const trace::TraceStore& run);
    void tellMoments(Controls& controls);
    bool judge(Controls& controls);

    Item m_item;
    std::optional<scenario::Director> m_director;
    std::size_t m_told = 0; // moments
    outside::OutsideCluster::State m_result = outside::OutsideCluster::State::Ended;
    std::string m_reason;
    bool m_isProven = false, m_hasUnreadable = false;
    bool m_hasBrokenDown = false; // the program has panicked, or its service has refused what it applied
};

std::uint64_t snapshotIntervalOf(
    const scenario::Scenario& scenario); // in entries; 0 if it asks for no snapshots
bool asksAbout(const scenario::Scenario& item, bool (*isMeant)(const scenario::Condition&));
std::string reasonFor(const scenario::Failure& failure);

} // namespace raft::exam
