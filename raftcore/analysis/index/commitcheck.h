// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/linkeffect.h"

#include <functional>

namespace raft::index {

// What keeps a voter from acknowledging a leader's new entries. If several apply, the first one counts.
enum class Obstacle : std::uint8_t {
    None,
    Down,
    Paused,
    LostDisk,
    Link,
    StalledDisk,
    FailingDisk,
    LaterTerm
};

// Decides whether a leader can commit a new entry, for the statistics, the pictures, the toolbar and Why.
// Faults that only delay a commit, or that let some messages through, do not count.
class CommitCheck {
public:
    struct Node {
        Term term{};
        bool up = false;
        bool paused = false;
        bool hasLostDisk = false;
        RuleBook rules{};
    };
    using Nodes = std::function<Node(const NodeId&)>; // A node that does not exist is down.

    CommitCheck(Nodes nodes, LinkFaults faults);
    explicit CommitCheck(const trace::ClusterState& state); // The state must outlive this object.

    [[nodiscard]] Obstacle obstacle(const NodeId& leader, const NodeId& voter) const;
    [[nodiscard]] bool hasFailingDisk(const NodeId& node) const; // It stops at its next write.
    // The leader's own configuration counts, because a removed node may restart with an older one.
    [[nodiscard]] bool canCommit(const NodeId& leader, const Configuration& configuration) const;
    // Whether the two exchange messages, whatever their terms are and whether or not their disks keep up.
    [[nodiscard]] bool reaches(const NodeId& node, const NodeId& voter) const;
    [[nodiscard]] bool reachesMajority(const NodeId& node, const Configuration& configuration) const;
    [[nodiscard]] bool isMajority(const NodeId& leader, const Configuration& configuration,
                                  const std::function<bool(const NodeId&)>& counts) const;

private:
    Nodes m_nodes;
    LinkFaults m_faults;
};

// The configuration whose majority a leader needs for its next entry, given which voters still answer. A leader
// in joint consensus needs the old voters no longer once enough of them have stored the joint entry.
Configuration configurationNeeded(const trace::NodeState& leader,
                                  const std::function<bool(const NodeId&)>& answers);

// False for a node that does not lead.
bool canCommit(const trace::ClusterState& state, const trace::NodeState& node);
bool reachesMajority(const trace::ClusterState& state, const trace::NodeState& node);

} // namespace raft::index
