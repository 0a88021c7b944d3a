// SPDX-License-Identifier: MIT
#pragma once

#include <QCoreApplication>

#include "raftcore/trace/clusterstate.h"

namespace app {

// The README's first steps. A step ends when the cluster shows what it promised, however the user brought that about,
// and the advice always follows from the current state.
class Tour {
    Q_DECLARE_TR_FUNCTIONS(app::Tour)

public:
    enum class Step : std::uint8_t { Elect, Append, Kill, Restart, Partition, AppendTwice, Heal, Pause };
    static constexpr int stepCount = 8;

    struct Advice {
        QString text;
        QString action = {};    // The id of an action. Empty while the user only has to watch.
        raft::NodeId node = {}; // The target of the action, if it needs one.
    };

    void observe(const raft::trace::ClusterState& state);
    [[nodiscard]] Step step() const { return m_step; }
    [[nodiscard]] const Advice& advice() const { return m_advice; }

private:
    // A client's entry that the old leader holds and the new leader lacks.
    struct StrandedEntry {
        raft::NodeId node;
        raft::Index index;
        raft::Entry entry;
    };

    void advance(const raft::trace::ClusterState& state);
    void followPartition(const raft::trace::ClusterState& state);
    [[nodiscard]] Advice adviceFor(const raft::trace::ClusterState& state) const;
    [[nodiscard]] Advice healAdvice(const raft::trace::ClusterState& state) const;
    static Advice partitionAdvice(const raft::trace::ClusterState& state);
    static Advice appendTwiceAdvice(const raft::trace::ClusterState& state);
    static Advice electionAdvice(const raft::trace::ClusterState& state);

    Step m_step = Step::Elect;
    Advice m_advice;
    raft::NodeId m_lastLeader;
    bool m_leaderWasKilled = false;
    StrandedEntry m_stranded; // Valid from Step::Heal on.
    raft::Time m_waitingSince{};
};

} // namespace app
