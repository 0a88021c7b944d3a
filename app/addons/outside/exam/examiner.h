// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/exam/entrytracker.h"
#include "app/addons/outside/exam/items.h"
#include "app/addons/outside/exam/reading.h"
#include "app/addons/outside/host/program.h"

#include <chrono>

namespace raft::exam {

// Directs one attempt at an item, on the thread of the program. Others may read it once its cluster has ended.
//
// If the item gets no further, the nodes may be stuck, or their timers may just have fired in another order. To tell
// which, two checks follow. While the faults last, a majority that they leave alone must elect a leader or commit a
// write. Then all faults are healed, and the nodes must get a write to every one of them.
//
// A lab that misses an expectation takes the second check too, if we may have misread its messages. That check rests
// on what the nodes apply, so it can still fail the lab. Otherwise the item gets no grade.
class Examiner final : public outside::Pilot {
public:
    Examiner(Item item, bool isRealTime) : m_item(std::move(item)), m_isRealTime(isRealTime) { }

    std::optional<Time> steer(Time now, const trace::TraceStore& run, Controls& controls) override;
    outside::OutsideCluster::State result() const override;

    // Without a trace. An attempt that ended before the examiner had judged it counts as a crash.
    AttemptReport report() const
    {
        AttemptReport report{m_ending.value_or(Ending::Broken), QString::fromStdString(m_reason)};
        if (m_ending == Ending::Missed)
            report.missed = m_director->failures().front().isOverdue ? Miss::Deadline : Miss::Other;
        return report;
    }

private:
    struct MajorityCheck {
        Time deadline{};
        NodeId leader{}; // none if an election is awaited
        Term term{};
        std::uint64_t write = 0; // the event of the awaited request
        Time writtenAt{};
    };

    scenario::Director& acting() { return m_health ? *m_health : *m_director; }
    void begin(const trace::Header& header, Controls& controls);
    void read(const trace::TraceStore& run);
    void note(const trace::Event& event);
    void tellMoments(Controls& controls);
    void judge(Time now, const trace::TraceStore& run, Controls& controls);
    bool lacksSnapshots() const;
    bool isExcusedByNewLeader(const scenario::Failure& failure) const;
    void checkMajority(Time now, const trace::TraceStore& run, Controls& controls);
    void judgeMajority(Time now, const trace::TraceStore& run, Controls& controls);
    void writeToMajority(Time now, const trace::TraceStore& run, Controls& controls);
    bool isLastWriteWaitingAt(const NodeId& leader) const;
    void checkHealth(Time now, const trace::TraceStore& run, Controls& controls);
    void endInDoubt(const QString& doubt, Controls& controls);
    void end(Ending ending, Controls& controls);

    Item m_item;
    bool m_isRealTime;
    scenario::Scenario m_healthCheck;
    std::optional<scenario::Director> m_director, m_health;
    std::optional<MajorityCheck> m_majority; // while it lasts
    EntryTracker m_entries;
    std::optional<Reading> m_reading;
    std::size_t m_told = 0; // moments
    std::optional<Ending> m_ending;
    std::string m_reason;
    std::optional<std::string> m_unreadable; // the first such message
    std::optional<std::string> m_ownError;
    bool m_hasShownSnapshot = false, m_lacksSnapshotInterface = false;
    bool m_hasPanicked = false,
         m_hasServiceFailed = false; // The service refuses what a lab applies out of turn.
    bool m_hasOtherApplyType = false;
    std::uint64_t m_lastWrite = 0, m_lastElection = 0, m_lastFault = 0, m_lastSuccess = 0; // events
    NodeId m_erring; // the leader that gave the newest answer, if that is an error
    std::string m_error;
    std::optional<std::chrono::steady_clock::time_point> m_lastTurn;
    Duration m_lateness{}; // the worst so far
};

} // namespace raft::exam
