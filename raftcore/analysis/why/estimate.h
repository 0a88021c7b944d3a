// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/conditions.h"

// Finds the faults that hold up a step of Raft, by estimating the step with and without each of them.
namespace ui::why {

struct Estimate {
    Wait takes = never;
    Wait allowed{1};                              // the step is in trouble if it takes longer
    const raft::trace::NodeState* node = nullptr; // whose election timeout sets that limit, if any
    double strain() const { return takes / std::max(allowed, Wait(1)); }
};
using Goal = std::function<Estimate(const Conditions&)>;

// The best candidate collects a majority of votes.
Goal electionGoal(const Evidence& evidence);
// A majority acknowledges an entry, or a heartbeat if the index is zero.
Goal majorityGoal(const Evidence& evidence, const raft::trace::NodeState& leader, raft::Index index);
// One follower receives and acknowledges entries.
Goal replicationGoal(const Evidence& evidence, const raft::trace::NodeState& leader,
                     const raft::trace::NodeState& follower);
// The leader's commit index reaches a follower.
Goal commitIndexGoal(const Evidence& evidence, const raft::trace::NodeState& leader,
                     const raft::trace::NodeState& follower);
// The next heartbeat reaches a follower.
Goal heartbeatGoal(const raft::trace::NodeState& leader, const raft::trace::NodeState& follower);

// The events during which the goal was not reached.
struct Period {
    std::uint64_t from = 0, to = 0;
    bool hasFailed =
        false; // the step is known to be late, so a fault that usually does no harm may be the cause
};

struct Diagnosis {
    std::vector<Suspect> causes;
    Estimate estimate;
    bool isMistuned = false;       // the step takes too long even without faults
    bool isOver = false;           // the causes no longer held it up at the end of the period
    std::vector<Suspect> others{}; // that acted at the same time
    bool isEmpty() const { return causes.empty() && !isMistuned; }
};
Diagnosis diagnose(const Evidence& evidence, const Goal& goal, const Period& period);

bool deniesForLog(const raft::trace::ClusterState& state, const raft::trace::NodeState& voter,
                  const raft::trace::NodeState& candidate);

// The most votes that a node can get under the active faults.
struct Chance {
    raft::NodeId candidate;
    std::vector<raft::NodeId> voters; // including itself
    std::vector<raft::NodeId> ahead;  // voters that it reaches, but whose logs are more up-to-date
    bool reachesMajority = false;
    Wait takes = never;                                        // to collect a majority of votes
    [[nodiscard]] bool wins() const { return takes != never; } // if its timer leaves it the time
};
std::vector<Chance> chancesOf(const Evidence& evidence); // the best first

} // namespace ui::why
