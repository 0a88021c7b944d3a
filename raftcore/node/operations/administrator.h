// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/operations/adminorder.h"
#include "raftcore/node/peers/peers.h"
#include "raftcore/node/replica/replica.h"

#include <deque>
#include <list>

namespace raft {

// Carries out an embedded node's admin requests. A request reaches the leader as an ordinary entry. The leader that
// appended it acts when it is applied, or appends a refusal. The node that asked watches for the result, and asks
// again if the leader changes first.
class Administrator {
public:
    using Answered = std::function<void(std::uint64_t serial, const Answer&)>;

    Administrator(Replica& replica, ReplicaHost& host, Peers& peers, const std::string& client,
                  Duration timeout, Answered answered);

    bool isOwnClient(std::string_view client) const { return client.starts_with(m_client); }
    void request(Time now, std::uint64_t serial, const AdminOrder& order);
    void append(Time now, std::string text, const std::string& clientSuffix = {}); // an admin entry
    void abandon();                                                                // the node stops

    bool isRemoved() const; // This node knows that its removal is committed.
    static Why removal() { return why::BadMembers{"this node has been removed; ask a member"}; }

    // Called from within the replica.
    void noteAccepted(Time now, std::uint64_t serial); // a request of the same user
    void applied(Time now, Index index, const Entry& entry);
    void observe(const Observation& observation);
    void answer(std::uint64_t serial, const Answer& answer);

    // Called after each of the replica's inputs, and at deadline().
    void proceed(Time now);
    std::optional<Time> deadline() const;

private:
    struct Asked { // by this node's user
        std::uint64_t serial = 0;
        AdminOrder order;
        Time deadline{};
        int attempts = 0;
        std::uint64_t entrySerial = 0; // of the latest attempt
        Term term{};                   // in which it was made
        NodeId firstLeader{};
        Index index{}; // of its entry, once that is committed
        std::optional<RequestRejected> rejection{};
        Time askedAt{};
        bool isCompleted = false;
        bool mayHaveMissedRefusal = false; // this node has installed a snapshot since it asked
        std::uint64_t rangeSerial = 0;     // of the range that checks the index of a trim
        bool isIndexChecked = false;
    };
    enum class Stage : std::uint8_t {
        Queued,
        Greeting, // the leader waits to hear from a newcomer before it makes it a member
        Started,
    };
    struct Task {    // of this node as the leader
        Index index; // zero if the leader gave it to itself
        Term term;
        AdminOrder order;
        std::optional<Time> deadline{}; // for beginning it, by Peers::clock()
        Stage stage = Stage::Queued;
        Time beganAt{}, reportedAt{};
        std::optional<Time> dueAt{}; // when its turn came
        bool isCanceled = false;
        bool isNewcomer = false;    // it adds a node that was no member
        bool leavesLearner = false; // it was taken back after that node had become a learner
        std::optional<RequestRejected> rejection{};
    };

    static bool isDoneWhenApplied(const AdminOrder& order); // The leader has nothing to do for it.
    static bool isCancelable(const AdminOrder& order);
    bool isSettled() const;
    bool isFulfilled(const AdminOrder& order, const NodeId& formerLeader) const;
    std::optional<Answer> outcome(Time now, const Asked& asked) const;
    bool waitsForRecovery(Time now, const Asked& asked) const;
    bool awaitsIndexCheck(Time now, Asked& asked);
    void ask(Time now, Asked& asked);

    // administratorleading.cpp
    void enqueue(Index index, const Entry& entry, const AdminOrder& order);
    void noteRejection(const Observation& observation);
    void lead(Time now);
    bool advance(Time now, Task& task);
    Duration greetingPatience() const;
    bool awaitsGreeting(Time now, const Task& task, const NodeId& newcomer);
    bool keepsMajority(const Task& task) const;
    bool isExpired(const Task& task) const;
    void refuseExpired(Time now);
    void reportProgress(Time now, Task& task);
    void reportRejection(Time now);
    std::optional<Why> reasonToTakeBack(Time now, const Task& task) const;
    void takeBack(Time now, Task& task, Why reason);
    void greet(Time now, Task& task, const client::AddMember& add);
    void start(Time now, Task& task);

    Replica& m_replica;
    ReplicaHost& m_host;
    Peers& m_peers;
    std::string m_client;
    Duration m_timeout;
    Answered m_answered;
    std::uint64_t m_serial = 0;
    Term m_ledTerm; // the latest in which this node led
    std::list<Asked> m_asked;
    std::deque<Task> m_tasks;
};

// Why `add` cannot be a member at its address, beside the members of `configuration`.
std::optional<why::BadMembers> addressConflict(const client::AddMember& add,
                                               const Configuration& configuration,
                                               const Addresses& addresses);

} // namespace raft
