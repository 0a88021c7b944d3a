// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/network/udpport.h"
#include "raftcore/node/replicahost.h"

#include <QByteArray>
#include <QString>

#include <functional>
#include <map>

namespace raft {

// What one node of an embedding program needs to know.
struct NodeOptions {
    NodeId id;
    // Every member of the cluster with its address, this node too: it binds its own and talks to the others'.
    // The same on all founding nodes, at every start. Members that are added later are kept in the log.
    std::map<NodeId, UdpAddress> members;
    std::string cluster = "raft"; // 1 to 40 printable characters; datagrams and disks of others are refused
    std::uint64_t cookie = 0;     // the same on all nodes; below 2^53
    QByteArray key{};             // at least `minKeyBytes`; on loopback, it may be empty for a key that this user's nodes share
    QString file{};               // the node's database; `inMemory` for none, so that all is gone with the node
    // The node was a member before, and its file is lost: it may have forgotten votes and entries, so it has no vote until
    // it has caught up. The new file remembers that over restarts; where a whole file is there, this is ignored. If more than
    // half of the nodes have lost their files, the cluster stops, and RaftNode::restore() makes a new one.
    bool lostFile = false;
    Duration electionTimeoutMin{150'000}, electionTimeoutMax{300'000}, heartbeatInterval{50'000};
    Duration requestTimeout{3'000'000};
    // A snapshot is taken when so many entries, or bytes of them, were applied since the last one; 0 = never. So many
    // entries before its end stay in the log for members that are a little behind.
    std::uint64_t snapshotEntries = 10'000, snapshotBytes = 64U << 20U, keptEntries = 64;
    std::uint64_t maxSessions = 1'000; // of all clients of the cluster; the least recently used one expires
    std::uint64_t seed = 0;       // of the election timeouts; 0 = from the system
    std::function<std::unique_ptr<StateMachine>()> stateMachine{}; // without it, the cluster is a plain log
    // Sees what the node decides, on the node's thread; null: nobody does.
    std::function<void(const Observation&)> observer{};
    std::function<void(const std::string&)> failed{}; // the node has stopped by itself, and why; on the callback thread
    // This node is no founder: it waits until a member is sent client::AddMember. `members` then only lists addresses,
    // its own and those of the current members. Give it to a cluster's only founder too, once that has its file.
    bool joins = false;
    QString recordings{}; // a directory in which each start creates a recording, such as S1-1.raftlog; empty: none
    // The largest datagram that this node sends, from 1,024 to 65,507 bytes; 0 = 8,192 on loopback and 1,200 elsewhere.
    std::size_t datagramSize = 0;
    // While the state machine holds the node's thread up, a second thread keeps up the heartbeats for this
    // long. Then the others treat the node as down, and elect another leader. 0 = no heartbeats from that thread.
    Duration maxStall{5'000'000};
    // Gets one line for each thing that an operator should know, such as a rejected datagram. It is called on the
    // callback thread. Null: qWarning() gets the lines.
    std::function<void(const std::string& line)> log{};
    // This node has learned of a new leader, which may be itself, or has lost the one it had. On the callback thread.
    std::function<void(std::optional<NodeId> leader, Term term)> leaderChanged{};
    // The file is an older copy, such as a backup. The node recovers as after `lostFile`, but keeps the file's entries. It
    // does so at every start with this option, so give it only once.
    bool restoredFile = false;
    // The new addresses of members that have moved. They replace those in `members` and in the file, and a leader stores
    // them in the log. Give the same ones to every member.
    std::map<NodeId, UdpAddress> movedMembers{};
    // The cluster keeps every entry, and executes none. A new cluster without `stateMachine` does so anyway. One that was
    // founded before 0.10.0 is a key-value store, and becomes a plain log by this option, for all members and for good.
    bool plainLog = false;
    // Once the kept entries have this size, a leader refuses more of them until the log is trimmed.
    std::uint64_t maxLogBytes = largestLogBytes;

    static constexpr std::uint64_t largestLogBytes = 512U << 20U;
    static constexpr qsizetype minKeyBytes = 16;
    static constexpr QLatin1StringView inMemory{":memory:"};
    static constexpr std::size_t maxBatchBytes = (1U << 20U) + 4'096; // 1 MiB, and room for a command around it
};

} // namespace raft
