// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/costs.h"
#include "raftcore/trace/history.h"

#include <QString>

// Checks outages, phases and costs against the raw events, the nodes' whole logs, and forks of the run. It asks neither
// the index nor the judge, and has no definition of an outage: it checks what each record says.
// Each check returns what is wrong, or nothing.
namespace rawaccounts {

using namespace raft;

class Run {
public:
    explicit Run(std::shared_ptr<const trace::TraceStore> store, std::uint64_t upTo = UINT64_MAX);

    [[nodiscard]] QString checkOutage(Time from, std::optional<Time> until) const;
    // The run must have had a write at each node at least so often.
    [[nodiscard]] QString checkNoOutageIsMissed(const index::Outages& outages, Duration betweenWrites) const;
    [[nodiscard]] QString checkPhase(const index::Phase& phase) const;
    [[nodiscard]] QString checkLoss(const index::LeaderLoss& loss) const;
    [[nodiscard]] QString checkRow(const index::Cost& row, bool isLast) const;
    [[nodiscard]] QString checkSums(const index::Costs& rows) const;

private:
    struct Reply {
        Time sent{}, at{};
        bool isWrite = false, isAccepted = false;
    };
    template <class Body>
    bool has(Time from, Time to, const std::function<bool(const NodeId&, const Body&)>& test) const;
    [[nodiscard]] QString checkNoMajority(const trace::ClusterState& state) const;
    [[nodiscard]] QString checkTimeout(const index::Phase& phase, const trace::ClusterState& state) const;
    [[nodiscard]] QString checkNames(const index::Phase& phase) const;
    [[nodiscard]] QString checkElection(const index::Phase& phase) const;

    std::shared_ptr<const trace::TraceStore> m_store;
    mutable trace::History m_history;
    std::vector<trace::Event> m_events; // without packets, timers and writes
    std::vector<Time> m_commits;        // of entries that nobody had committed
    std::vector<Reply> m_replies;
    std::uint64_t m_requests = 0, m_firstReplies = 0;
    Duration m_longestTimeout{};
    Time m_end{};
    bool m_isSafe = true; // After a violation, logs and commits no longer mean what they should.
};

} // namespace rawaccounts
