// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/replica/committedlog.h"
#include "raftcore/node/requests/forwardhistory.h"
#include "raftcore/node/replicahost.h"
#include "raftcore/node/replica/sessiontable.h"

#include <deque>
#include <map>
#include <memory>
#include <string_view>
#include <utility>

namespace raft {

struct ReplicaOptions {
    RaftOptions raft;
    Duration requestTimeout{3'000'000}; // after it a request is answered with what is known
    std::size_t maxRequests = 4'096;    // waiting at once; more are refused
    std::size_t maxResultBytes = 7'000; // of encoded entries and results in one ForwardResult
    std::uint64_t maxSessions = 1'000;  // of the whole cluster; what a RegisterRequest without a limit asks for
    // Of the data in a batch or query, for a host that splits messages; see RaftOptions::maxBulkBytes. 0 = one datagram.
    std::size_t maxBatchBytes = 0;
    // No client uses a serial twice outside a session. A read that goes through the log is then answered from this
    // node's own log if the leader's reply is lost, as an append always is.
    bool hasUniqueSerials = false;
    // A leader appends no client's entry before it knows of a commit. It needs Rule::NoOpAtTermStart.
    bool waitsForFirstCommit = false;
    CommittedLog::Mode logMode = CommittedLog::Mode::Lab; // until an entry or a snapshot makes it a plain log
    std::uint64_t maxLogBytes = UINT64_MAX;
    std::string logNote{}; // CommittedLog::note(), from the disk
};

// One server: consensus, state machine and client requests; a disk, a socket and a clock are the host's. It is
// fed one input at a time and is a copyable value: a copy is a checkpoint, and goes on with any host.
//
// Any node takes any request. The leader appends; the others pass it on to the leader they believe in. It asks again
// until the request has its answer or times out, and no batch takes effect twice (resending.cpp). A request is accepted
// only after its entries were applied here or at the leader.
//
// The client sessions (dissertation §6.3) are a part of the replicated state, beside the state machine's.
class Replica {
public:
    Replica(ReplicaOptions options, const Restored& restored, DrawElectionTimeout draw,
            std::unique_ptr<StateMachine> machine);
    Replica(const Replica& other);
    Replica& operator=(const Replica& other);
    Replica(Replica&&) = default;
    Replica& operator=(Replica&&) = default;

    // The inputs.
    void start(Time now, ReplicaHost& host); // once, first
    // `senderDisk` may be left out where the incarnations of a node count on when it gets a new disk.
    void receive(Time now, const NodeId& from, Incarnation senderIncarnation, const Message& message,
                 ReplicaHost& host, std::string_view senderDisk = {});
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
    void redrawElectionTimeout() { m_raft.redrawElectionTimeout(); }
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
    // Of the whole replicated state: the machine's hash and the session table's, which is 0 without sessions.
    std::uint64_t stateHash() const { return m_machine->hash() + m_sessions.hash(); }
    std::size_t waitingRequests() const { return m_pending.size(); }

private:
    enum class Stage : std::uint8_t { Waiting, Proposed, Appended, Forwarded, Confirming };
    struct Origin { // a request that another node passed on
        ForwardHistory::Sender sender;
        Incarnation incarnation;
        std::uint64_t request = 0;
        Term term; // in which this node must lead
    };
    struct Pending {
        ClientRequest request;
        std::vector<ForwardedEntry> entries; // of what goes through the log
        Index session;                       // that its commands belong to
        std::optional<Origin> origin;        // none: a client of this node
        Time askedAt{}, deadline{};
        Stage stage = Stage::Waiting;
        NodeId leader;                       // asked last …
        Term term;                           // … or appended in this term
        Time triedAt{};                      // then …
        RequestId number = 0;                // … under this number: a new one for each leader and term
        bool mayBeDone = false;              // an earlier try may still have an effect
        Index first, last;                   // appended here
        Index awaits;                        // whose application comes next
        std::string result;                  // of the entries applied so far
        RequestAccepted fetched;             // the part of a range that the leader has sent so far …
        Index fetchedFrom;                   // … which begins here
        bool isConfirmed = false;            // this node has applied all that was committed before the request
        std::optional<std::uint64_t> watchedSerial; // its key in m_watched
        std::map<Index, std::string> ownResults;    // what this node's machine said to its entries
        Index doneAt;                               // the leader's last index for it, if the result was too large; a range's end
        ReadMode confirmedBy = ReadMode::ReadIndex; // how the leader then confirmed a read

        // The rest is for resending.cpp.
        bool mayBeResent = false;   // It goes through the log, and came after OldBehavior::ForwardsOnce had ended.
        bool followsLeader = false; // It is also a write of this node's user, which must not end as unknown.
        Time remindAt{};
        std::optional<std::uint64_t> remindedIn; // the round of the first reminder since it was sent
        Term firstTerm;                          // in which it was tried
        Term earlierTerm;                        // of the latest try that got no answer before the leader changed
        Index copyAt;                            // where its last entry was seen in this node's log …
        Term copyTerm;                           // … with this term
        std::optional<std::pair<Index, Term>> guard; // the condition that this node has added to the present try
        bool isHidden = false;        // A snapshot may hold the present try.
        bool awaitsCertainty = false; // It was refused while an earlier try was in doubt.
    };
    using PendingMap = std::map<RequestId, Pending>;

    void feed(Time now, const Input& input, ReplicaHost& host);
    void run(Time now, const Input& input, ReplicaHost& host);
    void carryOut(ReplicaHost& host);
    void send(Send sent, ReplicaHost& host);
    void apply(Index index, const Entry& entry, ReplicaHost& host);
    ApplyResult applyInSession(Index index, const Entry& entry, SessionTable::Standing& standing);
    void makeSnapshot(const MakeSnapshot& make, ReplicaHost& host);
    void restore(const RestoreSnapshot& restore, ReplicaHost& host);
    void rescueKeptEntries(CommittedLog former, SessionTable sessions, const Snapshot& snapshot);
    void readReady(const ReadReady& ready, ReplicaHost& host);
    void readRefused(const ReadRefused& refused, ReplicaHost& host);
    void proposalAppended(const ProposalAppended& appended);
    void settle(Index index, Term term, const std::string& result, ReplicaHost& host);
    void settleSession(Term term, const Entry& entry, SessionTable::Standing standing, ReplicaHost& host);
    void answerFromTable(PendingMap::iterator it, SessionTable::Standing standing, Term term, ReplicaHost& host);
    bool acceptIfDone(PendingMap::iterator it, ReplicaHost& host);
    void acceptFromTable(PendingMap::iterator it, Term term, ReplicaHost& host);
    std::size_t countOtherValues(const Pending& pending) const;
    Term termOfApplied(Index index, ReplicaHost& host) const;

    std::optional<Why> reasonToRefuse(const ClientRequest& request) const;
    std::optional<Why> reasonToRefuse(const AppendRequest& append, const ClientRequest& request) const;
    std::optional<Why> reasonOfSize(const ClientRequest& request) const;
    std::vector<ForwardedEntry> entriesOf(const ClientRequest& request) const;
    void answerLocally(const ClientRequest& request, ReplicaHost& host) const;
    void enter(Time now, Pending pending, ReplicaHost& host);
    void arm(Time deadline, ReplicaHost& host);
    static bool isThroughLog(const Pending& pending);
    static bool isAdministrative(const Pending& pending);
    static bool changesState(const Pending& pending);
    static bool isRepeatable(const Pending& pending);
    Duration repeatAfter() const { return m_raft.options().electionTimeoutMax; }
    bool isHeard(const NodeId& leader, Time now) const;
    void askNewLeader();
    void askAgain(Time now, ReplicaHost& host);
    void waitAgain(PendingMap::iterator it);
    void askAnyLeaderAgain(PendingMap::iterator it);
    void dispatch(Time now, ReplicaHost& host);
    void propose(Time now, const std::vector<RequestId>& ids, ReplicaHost& host);
    void proposalRefused(const ProposalRefused& refused, ReplicaHost& host);
    void forward(Time now, PendingMap::iterator it, const NodeId& leader, ReplicaHost& host);
    std::optional<Pending> pendingOf(const ForwardHistory::Sender& from, Incarnation incarnation, const Forward& forward) const;
    void takeForward(Time now, const ForwardHistory::Sender& from, Incarnation incarnation, const Forward& forward, ReplicaHost& host);
    void takeForwardResult(Time now, const NodeId& from, const ForwardResult& result, ReplicaHost& host);
    void forwardAccepted(PendingMap::iterator it, const ForwardResult& result, ReplicaHost& host);
    void forwardRefused(Time now, PendingMap::iterator it, const ForwardResult& result, ReplicaHost& host);
    void awaitOwnResult(PendingMap::iterator it, const ForwardResult& result, ReplicaHost& host);
    void noteOwnResult(Index index, const Entry& entry, const std::string& text, ReplicaHost& host);
    void acceptFromOwnResults(PendingMap::iterator it, Index last, ReplicaHost& host);
    void answerLateReads(ReplicaHost& host);
    void giveUp(PendingMap::iterator it, Time now, ReplicaHost& host);

    // resending.cpp
    Duration remindAfter() const;
    void remindLater(Time now, PendingMap::iterator it);
    PendingMap::iterator nextUnconfirmed(Time now, Time dueBy);
    std::vector<RequestId> reminderFor(const NodeId& to, Term term, std::uint64_t round);
    void resendAsAsked(Time now, PendingMap::iterator it, const ForwardResult& result, ReplicaHost& host);
    void resendUnreminded(Time now, ReplicaHost& host);
    void takeReminder(Time now, const ForwardHistory::Sender& from, Incarnation incarnation, std::uint64_t round,
                      const std::vector<RequestId>& awaited, ReplicaHost& host);
    bool isWithPresentLeader(const Pending& pending) const;
    bool isInDoubt(const Pending& pending) const;
    static bool isCopy(const Pending& pending, const Entry& entry);
    void noteCopy(const EntryAppended& appended);
    bool holdsCopy(const Pending& pending) const;
    void leaveInDoubt(PendingMap::iterator it);
    bool mayGuard(const Pending& pending) const;
    bool knowsLeadersPast() const;
    bool isTooFarAhead(const Pending& pending) const;
    bool mayTry(const Pending& pending) const;
    void guardIfNeeded(Pending& pending);
    bool needsNoOp() const;
    void appendNoOp(Time now, ReplicaHost& host);
    void refuseOverwritten(ReplicaHost& host);
    void noteHidden(Term snapshotTerm);

    // ranges.cpp
    Index readableIndex() const { return std::clamp(m_applied, m_raft.log().baseIndex(), m_raft.log().lastIndex()); }
    void endPage(Pending& pending) const;
    bool isTooLarge(const Pending& pending, Index ownUpTo, Index last) const;
    void answerRange(PendingMap::iterator it, ReplicaHost& host);
    RequestAccepted pieceOfRange(const RangeRequest& range) const;
    Index firstToFetch(PendingMap::iterator it);
    void rangeAnswered(Time now, PendingMap::iterator it, const ForwardResult& result, ReplicaHost& host);
    void acceptRange(PendingMap::iterator it, Index ownUpTo, ReplicaHost& host);

    // conditions.cpp
    bool isConditional(const Pending& pending) const;
    bool isLogFullFor(const Pending& pending) const;
    bool mayPropose(const Pending& pending) const;
    bool refuseIfCertain(PendingMap::iterator it, ReplicaHost& host);
    void refuseAsMoved(PendingMap::iterator it, Index last, Term lastTerm, bool isProven, ReplicaHost& host);

    // The Lab's runs must repeat event by event, so what only programs need is left out there.
    bool isEmbedded() const { return m_options.logMode != CommittedLog::Mode::Lab; }
    Pending take(PendingMap::iterator it);
    void accept(PendingMap::iterator it, RequestAccepted accepted, ReplicaHost& host);
    void reject(PendingMap::iterator it, Why reason, RequestRejected::Class kind, ReplicaHost& host);
    void refuse(PendingMap::iterator it, Why reason, ReplicaHost& host);
    void reply(const Origin& origin, ForwardResult result, bool remember, ReplicaHost& host);

    ReplicaOptions m_options;
    Raft m_raft;
    Term m_termAtStart; // forwards of this term or an earlier one may have reached the incarnation before
    std::unique_ptr<StateMachine> m_machine;
    SessionTable m_sessions;
    Index m_applied;
    Effects m_effects; // kept for its memory
    SnapshotPtr m_made; // asked for, and to be handed over before the input ends

    RequestId m_lastRequest = 0; // no incarnation uses a number of another one
    PendingMap m_pending; // oldest first; so the earliest deadline stands in front
    std::vector<RequestId> m_waiting;              // for a leader
    std::multimap<Index, RequestId> m_awaited;     // by the next index whose application decides them
    std::multimap<std::pair<Index, std::uint64_t>, RequestId> m_inSession; // by session and last serial
    std::multimap<std::uint64_t, RequestId> m_watched; // forwarded outside a session, by last serial
    std::multimap<Index, RequestId> m_lateReads;   // to be answered here once this index is applied
    std::map<RequestId, RequestId> m_numbers;      // of requests that were passed on more than once
    std::size_t m_repeatable = 0;                  // of those pending
    NodeId m_leader;                               // as last seen, …
    Term m_leaderTerm;                             // … leading this term
    NodeId m_heardFrom;                            // the last one that spoke as a leader, …
    Time m_heardAt{};                              // … and when
    std::optional<Time> m_armed;                   // the request deadline that the host knows
    ForwardHistory m_forwards;
    CommittedLog m_committed;
    bool m_holdsAppends = false;
    Term m_assumedTerm; // which this node has led from its start, so no earlier incarnation has

    // For resending.cpp.
    Term m_appliedTerm;
    std::deque<std::pair<Time, RequestId>> m_reminders; // by Pending::remindAt; some may be outdated
    Time m_remindedAt{};       // when a reply could last carry a reminder
    Term m_guardedIn;          // A batch has been sent with a guard in this term.
    std::uint64_t m_round = 0; // of the last AppendEntries that this node sent

    // For an embedded node that receives a snapshot.
    Log m_replacedLog;
    std::vector<std::pair<Index, Term>> m_leaderEntries;
    std::optional<CommittedLog::Span> m_loss;
};

// Datagrams and recordings hold numbers below 2^53. No log gets that far, so the largest stands for all above it.
void limitNumbers(ClientRequest& request);

// The reason in a ForwardResult that is ok but lacks its result, which the receiver then computes itself.
inline constexpr std::string_view resultTooLarge = "result-too-large";

// How a ForwardResult says why it is not ok: the reason's code, its numbers, the node and the text that it names.
void putReason(ForwardResult& result, const Why& why);
Why whyOfForward(const ForwardResult& result);

} // namespace raft
