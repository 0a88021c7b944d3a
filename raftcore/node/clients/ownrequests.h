// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/requests/requests.h"

#include <deque>
#include <set>

namespace raft {

// What a node does for its own clients. If another node leads, it forwards their requests. It asks again until a request
// has its answer or times out, and no batch takes effect twice. A request is accepted only after its entries were
// applied here or at the leader.
class OwnRequests : public ReplicaPart {
public:
    // ownrequests.cpp
    void submit(std::vector<ClientRequest> asked);
    void forget(OpenRequest& pending); // It is about to end.
    void accept(const OpenRequest& ended, RequestAccepted accepted);

    // forwarding.cpp: one try
    void heardLeader(const NodeId& leader, std::uint64_t round);
    bool forwardToLeader(OpenRequest& pending); // false if there is none to ask
    void takeResult(const NodeId& from, const ForwardResult& result);
    void repeatReads();

    // reminders.cpp: the same leader again
    std::vector<RequestId> reminderFor(const NodeId& to, Term term, std::uint64_t round);
    void resendUnreminded();

    // resending.cpp: the next leader
    void askNewLeader();
    bool isInDoubt(const OpenRequest& pending) const;
    bool mayTry(const OpenRequest& pending);
    bool outlivesRefusal(OpenRequest& pending);
    bool needsNoOp() const;
    void noteAppended(const EntryAppended& appended);
    void settleOverwritten();

    // ordering.cpp
    void beginDispatch() { m_dispatch = {}; }
    void noteWaiting(const OpenRequest& pending);
    void noteTried(const OpenRequest& pending);
    void noteGivenUp(const OpenRequest& pending);
    std::optional<Index> passedAt(const OpenRequest& pending) const;

    // inquiries.cpp: batches that this node cannot see in its own log
    void noteCatchingUp(bool bySnapshot); // It has got more of the leader's log.
    void noteHidden(const Snapshot& snapshot);
    bool giveUpIfHidden(OpenRequest& pending);
    void inquire();

    // ownresults.cpp: answers from this node's own state machine
    void noteApplied(Index index, const Entry& entry, const std::string& result);
    void answerLateReads();

private:
    std::optional<Why> reasonToRefuse(const ClientRequest& request) const;
    std::optional<Why> reasonToRefuse(const AppendRequest& append, const ClientRequest& request) const;
    std::optional<Why> reasonOfSize(const ClientRequest& request) const;
    std::vector<ForwardedEntry> entriesOf(const ClientRequest& request) const;
    void answerLocally(const ClientRequest& request) const;
    void begin(OpenRequest& pending);

    void send(OpenRequest& pending, const NodeId& leader);
    void putBatch(const OpenRequest& pending, Forward& message) const;
    void watch(OpenRequest& pending);
    void takeAcceptance(OpenRequest& pending, const ForwardResult& result);
    void takeRejection(OpenRequest& pending, const ForwardResult& result);
    Duration repeatAfter() const { return raft().options().electionTimeoutMax; }

    void remindLater(OpenRequest& pending, Time time);
    OpenRequest* nextUnconfirmed(Time time, Time dueBy);
    void resendAsAsked(OpenRequest& pending, const ForwardResult& call);

    bool isWithPresentLeader(const OpenRequest& pending) const;
    bool holdsCopy(const OpenRequest& pending) const;
    bool mayGuard(const OpenRequest& pending) const;
    bool knowsLeadersPast() const;
    bool isTooFarAhead(const OpenRequest& pending) const;
    std::optional<stage::Forwarded::Guard> guardFor(const OpenRequest& pending);

    bool needsLeadersPast(const OpenRequest& pending);
    void leaveInDoubt(OpenRequest& pending);
    bool isOverwritten(const OpenRequest& pending) const;

    struct Later {             // Among the ordered appends, the newest …
        RequestId placed = 0;  // … that the leader's log may hold, and
        RequestId inDoubt = 0; // … that is in doubt.
    };
    Later laterThan(const OpenRequest& pending);
    void noteDone(const OpenRequest& pending, Index index);
    std::optional<RequestId> predecessorOf(const OpenRequest& pending) const;

    void beginInquiry(OpenRequest& pending, Index to);
    void reviewDoubts();
    void takeFinding(OpenRequest& pending, const ForwardResult& result);
    void endInquiry(OpenRequest& pending);

    void awaitOwnResult(OpenRequest& pending, const ForwardResult& result);
    void acceptFromOwnResults(OpenRequest& pending, Index last);
    void readLate(OpenRequest& pending, OwnClient::LateRead read);

    // fetching.cpp: the entries of a range that this node lacks
    Index firstToFetch(OpenRequest& pending);
    void takePiece(OpenRequest& pending, const ForwardResult& result);

    struct Leadership {
        NodeId leader;
        Term term;
        friend bool operator==(const Leadership&, const Leadership&) = default;
    };

    std::multimap<std::uint64_t, RequestId> m_watched;  // by their last serial
    std::multimap<Index, RequestId> m_lateReads;        // by OwnClient::LateRead::index
    std::map<RequestId, RequestId> m_numbers;           // the ids of those whose forward has another number
    std::deque<std::pair<Time, RequestId>> m_reminders; // by stage::Forwarded::remindAt; some may be outdated
    std::size_t m_repeatable = 0;                       // of those pending

    // For ordering.cpp.
    struct Dispatch {
        bool isBlocked = false; // An ordered request waits, so all later ones do.
        std::optional<Later> later{};
    };
    std::set<RequestId> m_ordered;
    RequestId m_newestTried = 0;  // of the ordered appends
    RequestId m_newestDone = 0;   // It was accepted or given up, …
    Index m_doneAt;               // … and is here or before in the log, if this node knows of it.
    RequestId m_newestNumber = 0; // of an ordered forward
    Term m_gaveUpIn;              // The leader of this term may still get a forward that was given up.
    Dispatch m_dispatch;

    std::set<RequestId> m_inquiring;
    Time m_inquireAt{};
    bool m_asksAboutEarlierTerms = false; // Some inquiries may end at `endOfEarlierTerms`.

    Leadership m_leadership; // as askNewLeader() has seen it last
    NodeId m_heardFrom;      // the last node that spoke as a leader, …
    Time m_heardAt{};        // … and when
    std::uint64_t m_heardRound = 0;
    Time m_remindedAt{}; // when a reply could last carry a reminder
    Term m_guardedIn;    // A batch has been sent with a guard in this term.
};

// Datagrams and recordings hold numbers below 2^53. No log gets that far, so the largest stands for all above it.
void limitNumbers(ClientRequest& request);

} // namespace raft
