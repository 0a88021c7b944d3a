// SPDX-License-Identifier: MIT
// A leader takes the appends of each follower in the order in which that one has sent them (clients/ordering.cpp).
//
// A forward that comes early waits here, and enters Requests only in its turn. One that comes after a later one has
// entered was given up by its sender, and is refused.
#include "raftcore/node/followers/forwardedrequests.h"
#include "raftcore/node/requests/forwardresults.h"

#include <algorithm>

namespace raft {

const ForwardedRequests::Turns* ForwardedRequests::turnsOf(const Forwarder& from) const
{
    const auto found = m_turns.find(from.sender);
    const bool fits =
        found != m_turns.end() && found->second.incarnation == from.incarnation && from.term == m_turnsTerm;
    return fits ? &found->second : nullptr;
}

// The followers send the early ones to the next leader.
void ForwardedRequests::endTurnsIfDeposed()
{
    if (!leads() || std::exchange(m_turnsTerm, raft().currentTerm()) != raft().currentTerm())
        m_turns.clear();
}

bool ForwardedRequests::isDue(const Turns& turns, const Forwarder& from, RequestId after) const
{
    return after <= turns.entered
        || (!turns.early.contains(after) && !m_history.isNew(from.sender, from.incarnation, after));
}

void ForwardedRequests::takeAppend(OpenRequest pending, std::optional<RequestId> after)
{
    const Forwarder from = pending.forwarder();
    // A follower that has never named a predecessor has no turns. It may be one that knows no order.
    if (after && leads() && from.term == m_turnsTerm) {
        if (Turns& known = m_turns[from.sender]; known.incarnation < from.incarnation)
            known = {from.incarnation};
    }
    Turns* const turns = pending.isAdministrative() ? nullptr : turnsOf(from);
    if (turns == nullptr) {
        if (isFirstArrival(from))
            enter(std::move(pending));
        return;
    }
    const RequestId predecessor = after.value_or(0);
    if (const auto again = turns->early.find(from.number); again != turns->early.end()) {
        again->second.after =
            std::min(again->second.after, predecessor); // The sender may have given that one up.
        if (isDue(*turns, from, again->second.after))
            enterInTurn(*turns, std::move(turns->early.extract(again).mapped().request));
    } else if (isDue(*turns, from, predecessor)) {
        if (isFirstArrival(from))
            enterInTurn(*turns, std::move(pending));
    } else if (turns->early.size() < options().maxRequests && isFirstArrival(from)) {
        turns->early.emplace(from.number, Early{std::move(pending), predecessor, now()});
    }
    while (!turns->early.empty() && isDue(*turns, from, turns->early.begin()->second.after))
        enterInTurn(*turns, std::move(turns->early.extract(turns->early.begin()).mapped().request));
}

void ForwardedRequests::enterInTurn(Turns& turns, OpenRequest pending)
{
    if (pending.forwarder().number < turns.entered)
        return reject(pending, {why::OutOfOrder{}});
    turns.entered = pending.forwarder().number;
    enter(std::move(pending));
}

// A batch with a condition may have to wait in Requests, while later ones go on.
void ForwardedRequests::noteProposed(const OpenRequest& pending)
{
    if (Turns* turns = pending.isAdministrative() ? nullptr : turnsOf(pending.forwarder()))
        turns->proposed = std::max(turns->proposed, pending.forwarder().number);
}

bool ForwardedRequests::isPassed(const OpenRequest& pending) const
{
    const Turns* turns = pending.isAdministrative() ? nullptr : turnsOf(pending.forwarder());
    return turns != nullptr && pending.forwarder().number < turns->proposed;
}

// A reminder has room for only a few numbers, but the early forwards show what is missing.
void ForwardedRequests::callForMissing(const ForwardHistory::Sender& from, Incarnation incarnation,
                                       std::uint64_t round, const std::vector<RequestId>& named)
{
    Turns* const turns = turnsOf({from, incarnation, 0, raft().currentTerm()});
    if (turns == nullptr)
        return;
    for (auto& [number, early] : turns->early) {
        if (turns->early.contains(early.after) || now() - early.since < remindAfter()
            || early.calledIn >= round)
            continue;
        const bool wasCalled = std::exchange(early.calledIn, round) != 0;
        if (std::ranges::contains(named, early.after))
            continue;
        host().send(from.node, callForResend(raft().currentTerm(), early.after, round));
        // If the follower has given that one up, its successor must come again to say so.
        if (wasCalled && number == turns->early.begin()->first)
            host().send(from.node, callForResend(raft().currentTerm(), number, round));
    }
}

} // namespace raft
