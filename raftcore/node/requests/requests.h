// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/requests/openrequest.h"
#include "raftcore/node/requests/replicapart.h"

namespace raft {

// Holds every request that waits at a node, and does the work that is the same whoever has asked: a leader proposes a
// batch or confirms a read, and an applied entry settles its request. OwnRequests and ForwardedRequests bring the
// requests in, and take the answers out.
//
// A function that answers a request destroys it.
class Requests : public ReplicaPart {
public:
    using Map =
        std::map<RequestId, OpenRequest>; // oldest first, which is the order in which they can time out

    explicit Requests(Incarnation incarnation);

    Map& all() { return m_pending; }
    const Map& all() const { return m_pending; }
    OpenRequest* find(RequestId id);
    RequestId newNumber() { return ++m_lastNumber; }
    // How many requests count against ReplicaOptions::maxRequests if another comes from `node`.
    std::size_t countFor(const NodeId& node) const;
    bool holdsAppends() const { return m_holdsAppends; }
    void holdAppends(bool areHeld);

    // requests.cpp: from one state to the next
    OpenRequest& enter(OpenRequest pending);
    void dispatch();
    void waitAgain(OpenRequest& pending, stage::Waiting waiting = {});
    void arm(Time deadline);
    void expire();
    void abandon();
    OpenRequest take(OpenRequest& pending); // for an answer that the caller gives
    void accept(OpenRequest& pending, RequestAccepted accepted);
    void reject(OpenRequest& pending, Why reason, RequestRejected::Class kind);
    void refuse(OpenRequest& pending, Why reason); // It refuses one try, which may not be the last.

    // outcomes.cpp: what Raft and the applied entries say
    void proposalAppended(const ProposalAppended& appended);
    void proposalRefused(const ProposalRefused& refused);
    void readReady(const ReadReady& ready);
    void readRefused(const ReadRefused& refused);
    void applied(Index index, const Entry& entry, const std::string& result, SessionTable::Standing standing);
    void overwritten(OpenRequest& pending, const why::Overwritten& by);
    void snapshotRestored();
    bool acceptIfDone(OpenRequest& pending);
    const OpenRequest& oldestOf(Index session) const; // by its serial
    Term termOfApplied(Index index) const;

    // conditions.cpp
    bool isConditional(const OpenRequest& pending) const;
    void refuseAsMoved(OpenRequest& pending, Index last, Term lastTerm, bool isProven);

    // ranges.cpp
    void endPage(OpenRequest& pending) const;
    bool isTooLarge(const OpenRequest& pending, Index ownUpTo, Index last) const;
    void acceptRange(OpenRequest& pending, Index ownUpTo);
    void refuseAsTooLarge(OpenRequest& pending);
    static bool shortenTo(RangeRequest& range, Index end);

private:
    enum class Next : std::uint8_t { Wait, Propose, Confirm, Nothing };

    Next advance(OpenRequest& pending);
    Next advanceAsLeader(OpenRequest& pending);
    const NodeId& nodeOf(const OpenRequest& pending) const;
    bool isHeldBack(const OpenRequest& pending) const;
    void propose(const std::vector<RequestId>& ids);
    void giveUp(OpenRequest& pending);

    OpenRequest* takeAwaited();
    void settle(OpenRequest& pending, Index index, Term term, const std::string& result);
    void answerFromTable(OpenRequest& pending, SessionTable::Standing standing, Term term);
    void acceptFromTable(OpenRequest& pending, Term term);
    std::size_t countOtherValues(const OpenRequest& pending) const;

    bool isLogFullFor(const OpenRequest& pending) const;
    bool hasGrown(const OpenRequest& pending) const;
    bool mayPropose(const OpenRequest& pending) const;
    bool refuseIfCertain(OpenRequest& pending);
    Next refusePassed(OpenRequest& pending);

    void answerRange(OpenRequest& pending);
    RequestAccepted pieceOfRange(const RangeRequest& range) const;

    RequestId m_lastNumber; // No incarnation uses a number of another one.
    Map m_pending;
    std::vector<RequestId> m_waiting;                                      // to be looked at by dispatch()
    std::multimap<Index, RequestId> m_awaited;                             // by stage::Appended::awaits
    std::multimap<std::pair<Index, std::uint64_t>, RequestId> m_inSession; // by session and last serial
    std::optional<Time> m_armed;                                           // the deadline that the host knows
    std::map<NodeId, std::size_t> m_counts; // by the node whose client has asked
    std::size_t m_proposedBytes = 0;        // the sum of OpenRequest::proposedBytes
    bool m_holdsAppends = false;
};

inline Why noStateToQuery()
{
    return why::BadRequest{"a plain log has no state to query; read it with IndexRange"};
}

// Removes one request from an index of requests.
template <class Key>
void unlist(std::multimap<Key, RequestId>& list, const Key& key, RequestId id)
{
    const auto [first, last] = list.equal_range(key);
    const auto listed = std::find_if(first, last, [id](const auto& each) { return each.second == id; });
    if (listed != last)
        list.erase(listed);
}

} // namespace raft
