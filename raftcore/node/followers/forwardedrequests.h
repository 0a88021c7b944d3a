// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/requests/requests.h"

namespace raft {

// What a leader does for the clients of its followers: it takes each forward once, and sends its result.
class ForwardedRequests : public ReplicaPart {
public:
    explicit ForwardedRequests(Term termAtStart) : m_termAtStart(termAtStart) { }

    void take(const ForwardHistory::Sender& from, Incarnation incarnation, const Forward& message);
    void takeReminder(const ForwardHistory::Sender& from, Incarnation incarnation, std::uint64_t round,
                      const std::vector<RequestId>& awaited);
    void accept(const OpenRequest& ended, RequestAccepted accepted);
    void reject(const OpenRequest& ended, const RequestRejected& rejected);

    void sentRound(std::uint64_t round) { m_round = round; }
    void mayHaveLed(Term term) { m_termAtStart = term; } // before it lost its disk
    void leadsFromStart(Term term) { m_assumedTerm = term; }

private:
    std::optional<OpenRequest> pendingOf(const Forward& message) const;
    bool mayHaveAppended(Term term) const;
    bool isFirstArrival(const Forwarder& from);
    void reply(const OpenRequest& ended, ForwardResult result);

    ForwardHistory m_history;
    Term m_termAtStart; // Forwards of this term or an earlier one may have reached the incarnation before.
    Term m_assumedTerm; // which this node has led from its start, so no earlier incarnation has
    std::uint64_t m_round = 0; // of the last AppendEntries that this node sent
};

} // namespace raft
