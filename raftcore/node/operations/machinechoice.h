// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/peers/peers.h"

namespace raft {

// Keeps a member with a wrong NodeOptions::stateMachine from costing the others entries.
//
// A state machine of the user's stands for every entry, while the other members keep entries in their snapshots. So the
// choice of most voters becomes *fixed*: each node with that choice stores it in its file, and says so in its greetings.
// A node with the other choice stops when it hears that. Until the decision, a node takes no snapshot. So the odd
// member's file is still whole when it stops, and it can be started again with the right options.
//
// A new cluster decides at once. One that was founded before 0.10.0 differs in two ways, because there a member without a
// state machine is a key-value store. It decides only when the members would keep different things. And a store's choice is
// not final: its members can be given a state machine one at a time, which counts when no running member lacks it.
class MachineChoice {
public:
    // The reason why a node with these options must not start on this file, if there is one.
    static std::optional<std::string> conflictWith(const NodeOptions& options, const Roster& roster,
                                                   const SnapshotPtr& snapshot);

    MachineChoice(const NodeOptions& options, const Replica& replica, ReplicaHost& host, Peers& peers,
                  OperatorLog& log);

    void review(Time now); // after each input; it may fix the choice, or stop the node
    [[nodiscard]] bool allowsSnapshots() const;
    [[nodiscard]] bool acceptsSnapshot(Time now, const NodeId& sender, const SnapshotPtr& snapshot);

    [[nodiscard]] bool hasMajority() const; // Most voters are known to have this node's choice.
    [[nodiscard]] std::optional<NodeId> oddMember(Time now) const; // a running one with the other choice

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
    bool m_hasMetOther = false; // a fixed store, or a snapshot that this node's state machine could not read
};

} // namespace raft
