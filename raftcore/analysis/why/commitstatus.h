// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/commitwait.h"
#include "raftcore/analysis/why/evidence.h"

namespace ui::why {

// The toolbar's answer to the main question about a cluster.
struct CommitStatus {
    enum class Kind : std::uint8_t {
        Can,
        Cannot,
        Unknown, // Another program's run may not tell.
        Overdue  // No fault rules out a commit, but one that is due has not come.
    };
    Kind kind = Kind::Unknown;
    Text headline; // "S3 can commit", "Cannot commit", "No commit for 1.4 s"
    Text reason;   // "leader of term 2", "3 of 5 disks stalled"
};
// Without the timeline, it judges by the faults alone.
CommitStatus commitStatusOf(const raft::trace::ClusterState& state, const raft::trace::Header& header,
                            const raft::index::Timeline* timeline = nullptr);

// What keeps every node from winning an election, in short.
enum class Deadlock : std::uint8_t { None, TooFewRunning, NoMajority, NoWinner };
Deadlock deadlockOf(const raft::trace::ClusterState& state);
// A healthy new cluster is having its first election, so there is nothing to explain yet.
bool isStartingUp(const raft::trace::ClusterState& state);

} // namespace ui::why
