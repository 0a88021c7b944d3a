// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/addressbook.h"
#include "raftcore/node/replica.h"

#include <deque>
#include <list>

namespace raft {

// Carries out an embedded node's admin requests. A request reaches the leader as an ordinary entry. The leader that
// appended it acts when it is applied, or appends a refusal. The node that asked watches for the result, and asks
// again if the leader changes first.
class Administrator {
public:
    using Answered = std::function<void(std::uint64_t serial, const Answer&)>;

    // `addresses` returns the current address of every node.
    Administrator(Replica& replica, ReplicaHost& host, const std::string& client, Duration timeout,
                  std::function<const Addresses&()> addresses, Answered answered);

    const std::string& client() const { return m_client; }
    void request(Time now, std::uint64_t serial, const client::AdminRequest& request);
    void abandon(); // the node stops

    // Called from within the replica.
    void applied(Index index, const Entry& entry);
    void observe(const Observation& observation);
    void answer(std::uint64_t serial, const Answer& answer);

    // Called after each of the replica's inputs, and at deadline().
    void proceed(Time now);
    std::optional<Time> deadline() const;

private:
    struct Asked { // by this node's user
        std::uint64_t serial = 0;
        client::AdminRequest request;
        Time deadline{};
        int attempts = 0;
        std::uint64_t entrySerial = 0; // of the latest attempt
        Term term{};                   // in which it was made
        NodeId firstLeader{};
        Index index{}; // of its entry, once that is committed
        std::optional<RequestRejected> rejection{};
        Time askedAt{};
    };
    struct Order { // to this node as the leader
        Index index;
        Term term;
        client::AdminRequest request;
        bool isStarted = false;
        std::optional<RequestRejected> rejection{};
    };

    bool isSettled() const;
    bool isFulfilled(const client::AdminRequest& request, const NodeId& formerLeader) const;
    std::optional<Answer> outcome(Time now, const Asked& asked) const;
    bool waitsForRecovery(Time now, const Asked& asked) const;
    void ask(Time now, Asked& asked);
    void lead(Time now);
    void start(Time now, Order& order);
    void append(Time now, std::string text);

    Replica& m_replica;
    ReplicaHost& m_host;
    std::string m_client;
    Duration m_timeout;
    std::function<const Addresses&()> m_addresses;
    Answered m_answered;
    std::uint64_t m_serial = 0;
    std::list<Asked> m_asked;
    std::deque<Order> m_orders;
};

} // namespace raft
