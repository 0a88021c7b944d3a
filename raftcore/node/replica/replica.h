// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/clients/ownrequests.h"
#include "raftcore/node/followers/forwardedrequests.h"

#include <map>
#include <memory>
#include <string_view>
#include <utility>

namespace raft {

// One server: consensus, state machine and client requests; a disk, a socket and a clock are the host's. It is
// fed one input at a time and is a copyable value: a copy is a checkpoint, and goes on with any host.
//
// Any node takes any request, and openrequest.h describes what becomes of it. OwnRequests serves the node's own
// clients, ForwardedRequests those of its followers, and Requests does the work that the two share.
//
// The client sessions (dissertation §6.3) are a part of the replicated state, beside the state machine's.
class Replica {
public:
    Replica(ReplicaOptions options, const Restored& restored, DrawElectionTimeout draw,
            std::unique_ptr<StateMachine> machine);

    // The inputs.
    void start(Time now, ReplicaHost& host); // once, first
    // `senderDisk` may be left out where the incarnations of a node count on when it gets a new disk.
    void receive(Time now, const NodeId& from, Incarnation senderIncarnation, const Message& message,
                 ReplicaHost& host, std::string_view senderDisk = {});
    void proposeForwards(Time now, ReplicaHost& host); // see ReplicaOptions::gathersForwards
    void expire(Time now, Timer timer, ReplicaHost& host);
    void durable(Time now, WriteToken token, ReplicaHost& host);
    void submit(Time now, std::vector<ClientRequest> requests, ReplicaHost& host); // at once: one write
    void setRule(Time now, Rule rule, bool on, ReplicaHost& host);
    // What a person or program that runs the cluster asks of this node. What came of it is observed.
    void transfer(Time now, const NodeId& to, ReplicaHost& host); // to nobody: to the voter that holds most of the log
    void abortTransfer(Time now, ReplicaHost& host);
    void changeMembers(Time now, const ChangeMembers& change, ReplicaHost& host);
    void abortChange(Time now, ReplicaHost& host);
    void takeSnapshot(Time now, ReplicaHost& host);
    void forgetLeader(Time now, ReplicaHost& host);
    void assumeLeadership(Time now, const std::map<NodeId, Index>& nextIndex, ReplicaHost& host); // as in Raft
    void forceRecovery(Time now, ReplicaHost& host); // see Raft::forceRecovery
    void beginRecovery(Time now, ReplicaHost& host); // see Raft::beginRecovery
    void discardLog(Time now, const NodeId& source, ReplicaHost& host); // see Raft::discardLog
    void takeFounders(Time now, const Configuration& founders, ReplicaHost& host); // see Raft::takeFounders
    void setNoOpData(std::string data) { m_raft.setNoOpData(std::move(data)); }
    void snapshotMade(Time now, SnapshotPtr snapshot, ReplicaHost& host); // see ReplicaHost::makeSnapshot
    void setSnapshotCheck(Raft::SnapshotCheck check) { m_raft.setSnapshotCheck(std::move(check)); }
    void setLinkWindow(Raft::LinkWindow window) { m_raft.setLinkWindow(std::move(window)); }
    void redrawElectionTimeout() { m_raft.redrawElectionTimeout(); }
    void setDraw(DrawElectionTimeout draw) { m_raft.setDraw(std::move(draw)); }
    Duration replaceKeptTimeout(Time now) { return m_raft.replaceKeptTimeout(now); }
    void end(OldBehavior behavior)
    {
        m_options.raft.set(behavior, false);
        m_raft.end(behavior);
    }
    // Entries that the leader's log is known to hold. If a snapshot replaces this node's log, they show how much of
    // that log was committed.
    void setLeaderEntries(std::vector<std::pair<Index, Term>> entries) { m_leaderEntries = std::move(entries); }
    std::optional<CommittedLog::Span> takeLoss() { return std::exchange(m_loss, std::nullopt); } // see lossSince()
    void becomePlain() { m_committed.becomePlain(); }
    void holdAppends(Time now, bool areHeld, ReplicaHost& host); // while the cluster is about to become a plain log
    void tune(Time now, const RaftTuning& tuning, ReplicaHost& host);
    void loseLease(Time now, ReplicaHost& host); // the host's clock stood still or was put back
    void expireRequests(Time now, ReplicaHost& host);
    // The node stops: every client of its own learns that there will be no answer.
    void abandonRequests(ReplicaHost& host);

    const Raft& raft() const { return m_raft; }
    const StateMachine& machine() const { return *m_machine; }
    const SessionTable& sessions() const { return m_sessions; }
    const CommittedLog& committed() const { return m_committed; }
    Index appliedIndex() const { return m_applied; } // of the state that machine() and sessions() hold
    Time grewAt() const { return m_grewAt; }         // when an embedded node last got more of its leader's log
    // Of the whole replicated state: the machine's hash and the session table's, which is 0 without sessions.
    std::uint64_t stateHash() const { return m_machine->hash() + m_sessions.hash(); }
    // Returns a function that any thread may call. `make` must describe the state as it is now.
    std::function<SnapshotPtr()> snapshotLater(const MakeSnapshot& make) const;
    std::size_t waitingRequests() const { return m_requests.all().size(); }

private:
    friend class ReplicaPart;

    struct OwnedMachine { // A copy has a clone.
        explicit OwnedMachine(std::unique_ptr<StateMachine> given) : machine(std::move(given)) { }
        OwnedMachine(const OwnedMachine& other) : machine(other.machine->clone()) { }
        OwnedMachine(OwnedMachine&&) = default;
        OwnedMachine& operator=(OwnedMachine other)
        {
            machine = std::move(other.machine);
            return *this;
        }
        StateMachine* operator->() const { return machine.get(); }
        StateMachine& operator*() const { return *machine; }

        std::unique_ptr<StateMachine> machine;
    };

    void beginInput(Time now, ReplicaHost& host);
    void feed(Time now, const Input& input, ReplicaHost& host);
    void run(const Input& input);
    void appendNoOp();
    void carryOut();
    void send(Send sent);
    void apply(Index index, const Entry& entry);
    ApplyResult applyInSession(Index index, const Entry& entry, SessionTable::Standing& standing);
    bool isEmbedded() const { return m_options.logMode != CommittedLog::Mode::Lab; }

    // replicasnapshots.cpp
    void restore(const RestoreSnapshot& restore);
    void rescueKeptEntries(CommittedLog former, SessionTable sessions, const Snapshot& snapshot);

    ReplicaOptions m_options;
    Raft m_raft;
    OwnedMachine m_machine;
    SessionTable m_sessions;
    CommittedLog m_committed;
    Index m_applied;
    Term m_appliedTerm;
    Time m_grewAt{};

    Requests m_requests;
    OwnRequests m_own;
    ForwardedRequests m_forwarded;

    // Of the present input.
    Time m_now{};
    ReplicaHost* m_host = nullptr;
    Effects m_effects;  // kept for its memory
    SnapshotPtr m_made; // asked for, and to be handed over before the input ends

    // For an embedded node that receives a snapshot.
    Log m_replacedLog;
    std::vector<std::pair<Index, Term>> m_leaderEntries;
    std::optional<CommittedLog::Span> m_loss;
};

} // namespace raft
