// SPDX-License-Identifier: MIT
// The appends of one node's clients take effect in the order in which they came (docs/reference/protocol.md).
//
// Within a term, each forward names the one before it, and the leader takes them in that order. Across terms, the log
// does the work: a copy of an earlier term can never stand behind one of a later term. So only a new try can break the
// order, and one rule prevents that: an append is not tried while the leader's log may hold a later one. If that later
// one is committed, it has *passed* the earlier one, which is refused unless it is in the log too.
//
// So that this rarely happens, a request that has to wait holds up all later ones.
#include "raftcore/node/clients/ownrequests.h"

#include <algorithm>

namespace raft {

namespace {

bool isOrderedAppend(const OpenRequest& pending)
{
    return pending.isOrdered && pending.asks<AppendRequest>() != nullptr;
}

} // namespace

void OwnRequests::noteWaiting(const OpenRequest& pending)
{
    if (!pending.isOrdered || m_dispatch.isBlocked)
        return;
    const bool isWithLeader = holdsCopy(pending) && knowsLeadersPast();
    // If no leader appends a no-op, only a later append can end the doubt.
    const bool needsLaterAppend = isInDoubt(pending) && !pending.own().inquiry
        && !raft().rules().isOn(Rule::NoOpAtTermStart)
        && (raft().rules().isOn(Rule::Shortcuts) || !pending.request.mayCauseNoOp);
    m_dispatch.isBlocked = !isWithLeader && !needsLaterAppend;
}

void OwnRequests::noteTried(const OpenRequest& pending)
{
    if (isOrderedAppend(pending))
        m_newestTried = std::max(m_newestTried, pending.id);
}

void OwnRequests::noteDone(const OpenRequest& pending, Index index)
{
    // One that this node has never tried is a client's retry, which has taken effect elsewhere.
    if (!isOrderedAppend(pending) || pending.own().firstTerm.isZero())
        return;
    if (pending.id < m_newestDone)
        return;
    m_newestDone = pending.id;
    // In a session, the index may be that of the client's earlier attempt.
    const auto* appended = std::get_if<stage::Appended>(&pending.stage);
    const Index ownCopy = appended != nullptr ? appended->last : pending.own().copy.last;
    m_doneAt = pending.session.isZero() || index == ownCopy ? index : Index();
}

void OwnRequests::noteGivenUp(const OpenRequest& pending)
{
    noteDone(pending, Index());
    if (pending.isOrdered)
        m_gaveUpIn = std::max(m_gaveUpIn, pending.own().lastTry.term);
}

// It is 0 if this node does not know where the later one was committed.
std::optional<Index> OwnRequests::passedAt(const OpenRequest& pending) const
{
    return isOrderedAppend(pending) && m_newestDone > pending.id ? std::optional(m_doneAt) : std::nullopt;
}

// A dispatch goes from the oldest request to the newest, so what it does to one changes nothing about later ones.
OwnRequests::Later OwnRequests::laterThan(const OpenRequest& pending)
{
    if (!isOrderedAppend(pending) || pending.id >= m_newestTried)
        return {};
    if (m_dispatch.later)
        return *m_dispatch.later;
    Later& later = m_dispatch.later.emplace(Later{});
    for (const RequestId id : m_ordered) {
        const OpenRequest& each = *requests().find(id);
        if (!isOrderedAppend(each))
            continue;
        if (each.isTried() || each.own().inquiry || holdsCopy(each))
            later.placed = id;
        if (isInDoubt(each))
            later.inDoubt = id;
    }
    return later;
}

// See Forward::after. A batch needs none if all earlier ones have been answered.
std::optional<RequestId> OwnRequests::predecessorOf(const OpenRequest& pending) const
{
    if (!pending.isOrdered)
        return std::nullopt;
    for (auto it = std::make_reverse_iterator(m_ordered.find(pending.id)); it != m_ordered.rend(); ++it) {
        if (const OpenRequest& earlier = *requests().find(*it); isWithPresentLeader(earlier))
            return earlier.own().lastTry.number;
    }
    return m_gaveUpIn == raft().currentTerm() ? std::optional<RequestId>(0) : std::nullopt;
}

} // namespace raft
