// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/entry.h"
#include "raftcore/network/udpport.h"
#include "raftcore/node/request.h"

#include <map>
#include <optional>
#include <variant>

namespace raft {

namespace client {

// Any member takes these requests. Asking for what is true already succeeds, so they are safe to repeat.
struct AddMember { // also promotes a learner, or demotes a voter
    NodeId id;
    UdpAddress address;
    bool isVoter = true;
};
struct RemoveMember {
    NodeId id;
};
struct TransferLeader {
    NodeId to{}; // empty: the voter with the longest log
};
using AdminRequest = std::variant<AddMember, RemoveMember, TransferLeader>;

} // namespace client

struct CancelChanges { }; // not in client::AdminRequest, because programs visit that variant
struct Barrier { }; // changes nothing; accepted when this node's disk holds all that was committed before it
struct Trim {
    Index upTo;
};
using AdminOrder = std::variant<client::AddMember, client::RemoveMember, client::TransferLeader,
                                CancelChanges, Barrier, Trim>;
AdminOrder toAdminOrder(const client::AdminRequest& request);

// One node's own view. A node that is cut off may not have heard of a newer leader.
struct NodeStatus {
    struct Member {
        UdpAddress address;
        bool isVoter = false;
    };
    struct Follower {
        Index matchIndex; // it holds the leader's log up to here
        Index nextIndex;
        bool needsSnapshot = false;
        bool isAnswering = false; // it was heard within the maximum election timeout
    };

    bool isRunning = false; // false once it has stopped by itself; see NodeOptions::failed
    Role role = Role::Follower;
    Term term;
    std::optional<NodeId> leader;
    Index commitIndex;
    Index firstIndex, lastIndex;      // where reading can begin, and where its log ends
    std::map<NodeId, Member> members; // of its latest configuration, which may be uncommitted
    bool isRecovering = false; // it lost its file or is joining, and has no vote until a leader admits it
    Term lastTerm{};           // of its log
    Index appliedIndex{};
    std::map<NodeId, Follower> followers{}; // of a leader: the other members
    // One step, usually in the state machine, has held the node up for an election timeout, so the rest is as old as
    // that. After NodeOptions::maxStall, the node counts as a follower without a leader.
    bool isStalled = false;
    std::string identity{};     // of its cluster; empty until the first commit
    std::uint64_t epoch = 0;    // counts the cluster's forced recoveries
    bool isDiskStalled = false; // its disk has finished no write for half of NodeOptions::requestTimeout
    bool isPlainLog = false;    // see NodeOptions::plainLog
    std::uint64_t logBytes = 0; // of the kept entries; see NodeOptions::maxLogBytes
    bool hasLostFiles =
        false; // It has stopped because its files are gone, and NodeChannel::backUp() can rescue its data.
};

// An IPv4 socket cannot reach an IPv6 one. A socket at QHostAddress::Any reaches both.
inline bool canReach(const QHostAddress& own, const QHostAddress& peer)
{
    return own.protocol() == peer.protocol() || own.protocol() == QAbstractSocket::AnyIPProtocol;
}

} // namespace raft
