// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/index/outagetracker.h"

#include <set>

namespace raft::index {

// Reads from a run's events whether a leader can commit and whether a write waits for it, and tells the OutageTracker.
//
// A write waits if it is an uncommitted entry of the leader's own term, or a request since the last commit at a member
// that the leader reaches. A write at a node that is cut off says nothing about the cluster.
class ServiceWatch {
public:
    struct Appended {
        Index index;
        Time at;
    };
    struct Cluster { // as it is after the current event
        std::function<Judge()> judge;
        std::function<const Configuration&(const NodeId&)> configurationOf;
        // The oldest entry that a leader has appended itself and not yet committed.
        std::function<std::optional<Appended>(const NodeId&)> oldestUncommitted;
    };

    ServiceWatch(const trace::Header& header, const Timeline& timeline, Outages& outages, Cluster cluster);

    OutageTracker& tracker() { return m_tracker; }
    // The faults, nodes, members or rules have changed.
    void forgetLinks();
    // Takes an event that the timeline already has. `unanswered` counts the requests without a reply.
    void take(const trace::Event& event, Milestone milestone, std::uint64_t unanswered);
    void update(std::uint64_t unanswered);

private:
    void takeChange(const trace::Event& event);
    void takeElection(const trace::Event& event, Milestone milestone);
    void takeWrite(const trace::Event& event, Milestone milestone);
    [[nodiscard]] bool reaches(const NodeId& node, const NodeId& member);
    [[nodiscard]] bool hasRequestFor(const NodeId& leader);
    [[nodiscard]] bool takesPartInElections(const NodeId& node);

    const Timeline* m_timeline;
    Cluster m_cluster;
    OutageTracker m_tracker;
    bool m_seesWrites;        // Another program's commits show late, and its timeouts are unknown.
    bool m_isClosing = false; // The nodes are shut down at the end of a run, which is no outage.
    Duration m_limit;
    std::map<NodeId, Duration> m_ownLimits;
    std::optional<Appended> m_oldestUncommitted;
    std::map<NodeId, std::set<std::pair<std::string, std::uint64_t>>> m_requests; // clients and serials

    // These cache the judge's rulings.
    std::map<std::pair<NodeId, NodeId>, bool> m_reaches;
    std::map<NodeId, bool> m_reachesMajority;
};

} // namespace raft::index
