// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/peers.h"

namespace raft {

// Keeps a member with a wrong NodeOptions::stateMachine from costing the others entries.
//
// A state machine of the user's stands for every entry, while the key-value store and a plain log keep entries in their
// snapshots. Members of both kinds can serve together as long as every value is a key-value command. At the first other
// value, the choice of most voters becomes *fixed*: each node with that choice stores it in its file, and says so in its
// greetings. A node with the other choice stops when it hears that. A plain log is fixed from its beginning.
//
// Between that value and the decision, a node takes no snapshot. So the odd member's file is still whole when it stops,
// and it can be started again with the right options.
class MachineChoice {
public:
    // The reason why a node with these options must not start on this file, if there is one.
    static std::optional<std::string> conflictWith(const NodeOptions& options, const std::string& notes,
                                                   const SnapshotPtr& snapshot);

    MachineChoice(const NodeOptions& options, const Replica& replica, ReplicaHost& host, Peers& peers,
                  OperatorLog& log);

    void review(Time now); // after each input; it may fix the choice, or stop the node
    [[nodiscard]] bool allowsSnapshots(Time now) const;
    [[nodiscard]] bool acceptsSnapshot(Time now, const NodeId& sender, const SnapshotPtr& snapshot);

    // Whether most voters are known to have this node's choice. Those of an earlier release do not say.
    [[nodiscard]] bool hasMajority() const;
    [[nodiscard]] std::optional<NodeId> oddMember(Time now) const; // a running one with the other choice
    [[nodiscard]] bool hearsEarlierRelease(Time now) const;

private:
    [[nodiscard]] wire::Machine own() const { return m_peers.machine(); }
    [[nodiscard]] bool matters() const;
    [[nodiscard]] bool isMajority(const std::function<bool(wire::Machine)>& matches) const;
    [[nodiscard]] bool canRead(const Snapshot& snapshot) const;

    const NodeOptions& m_options;
    const Replica& m_replica;
    ReplicaHost& m_host;
    Peers& m_peers;
    OperatorLog& m_log;
    bool m_hasMetOtherState = false; // in a snapshot that this node's state machine could not read
};

} // namespace raft
