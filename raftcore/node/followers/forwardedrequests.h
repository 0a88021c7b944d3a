// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/followers/recentbatches.h"
#include "raftcore/node/requests/requests.h"

namespace raft {

// What a leader does for the clients of its followers: it takes each forward once and in its turn, and sends
// its result.
class ForwardedRequests : public ReplicaPart {
public:
    ForwardedRequests(Term termAtStart, std::size_t recentBatches)
        : m_recent(recentBatches)
        , m_termAtStart(termAtStart)
    { }

    void take(const ForwardHistory::Sender& from, Incarnation incarnation, const Forward& message);
    void dispatch(); // what take() has brought in
    void takeReminder(const ForwardHistory::Sender& from, Incarnation incarnation, std::uint64_t round,
                      const std::vector<RequestId>& awaited);
    void accept(const OpenRequest& ended, RequestAccepted accepted);
    void reject(const OpenRequest& ended, const RequestRejected& rejected);

    // turns.cpp
    void noteProposed(const OpenRequest& pending);
    bool isPassed(const OpenRequest& pending) const; // A later forward of its sender was proposed.
    void endTurnsIfDeposed();

    RecentBatches& recent() { return m_recent; }
    void sentRound(std::uint64_t round) { m_round = round; }
    void mayHaveLed(Term term) { m_termAtStart = term; } // before it lost its disk
    void leadsFromStart(Term term) { m_assumedTerm = term; }

private:
    std::optional<OpenRequest> pendingOf(const Forward& message) const;
    bool mayHaveAppended(Term term) const;
    bool isFirstArrival(const Forwarder& from);
    void enter(OpenRequest pending);
    void answerFind(const NodeId& from, const Forward& question);
    void reply(const OpenRequest& ended, ForwardResult result);

    // turns.cpp
    struct Early { // a forward that has come before the one that it follows
        OpenRequest request;
        RequestId after = 0;
        Time since{};
        std::uint64_t calledIn = 0; // the round of the last call for `after`
    };
    struct Turns { // of one start of one follower
        Incarnation incarnation;
        std::map<RequestId, Early> early{};  // by their numbers
        RequestId entered = 0, proposed = 0; // the greatest numbers
    };
    const Turns* turnsOf(const Forwarder& from) const;
    Turns* turnsOf(const Forwarder& from) { return const_cast<Turns*>(std::as_const(*this).turnsOf(from)); }
    void takeAppend(OpenRequest pending, std::optional<RequestId> after);
    bool isDue(const Turns& turns, const Forwarder& from, RequestId after) const;
    void enterInTurn(Turns& turns, OpenRequest pending);
    void callForMissing(const ForwardHistory::Sender& from, Incarnation incarnation, std::uint64_t round,
                        const std::vector<RequestId>& named);

    std::map<ForwardHistory::Sender, Turns> m_turns;
    Term m_turnsTerm;          // which they belong to
    bool m_hasEntered = false; // since the last dispatch()
    RecentBatches m_recent;
    ForwardHistory m_history;
    Term m_termAtStart; // Forwards of this term or an earlier one may have reached the incarnation before.
    Term m_assumedTerm; // which this node has led from its start, so no earlier incarnation has
    std::uint64_t m_round = 0; // of the last AppendEntries that this node sent
};

} // namespace raft
