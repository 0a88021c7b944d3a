// SPDX-License-Identifier: MIT
// How a forwarded batch gets its answer although packets are lost (docs/reference/protocol.md).
//
// Within a term, the leader recognizes a batch by its number, so a resend is harmless. The follower does not guess when
// one is due. Its replies to AppendEntries carry a *reminder*, which lists the numbers that it still waits for, and the
// leader asks for those that it has never seen. So nothing is resent unless something was lost.
#include "raftcore/node/clients/ownrequests.h"
#include "raftcore/node/requests/forwardresults.h"
#include "raftcore/wire/datagram.h"

namespace raft {

void OwnRequests::remindLater(OpenRequest& pending, Time time)
{
    Time& due = std::get<stage::Forwarded>(pending.stage).remindAt;
    due = time + remindAfter();
    m_reminders.emplace_back(due, pending.id);
}

// The next batch that was due by `dueBy`, and of which the present leader has shown no trace. It is due again later.
OpenRequest* OwnRequests::nextUnconfirmed(Time time, Time dueBy)
{
    while (!m_reminders.empty() && m_reminders.front().first <= dueBy) {
        const auto [due, id] = m_reminders.front();
        m_reminders.pop_front();
        OpenRequest* pending = requests().find(id);
        if (pending == nullptr || !isWithPresentLeader(*pending)
            || std::get<stage::Forwarded>(pending->stage).remindAt != due)
            continue;
        remindLater(*pending, time);
        if (!holdsCopy(*pending))
            return pending;
    }
    return nullptr;
}

std::vector<RequestId> OwnRequests::reminderFor(const NodeId& to, Term term, std::uint64_t round)
{
    std::vector<RequestId> awaited;
    // The round is 0 in the reply to a request of an earlier term.
    if (raft().leader() != to || term != raft().currentTerm() || round == 0)
        return awaited;
    m_remindedAt = m_heardAt;
    if (needsNoOp())
        awaited.push_back(asksForNoOp);
    while (awaited.size() < wire::mostNumbers) {
        OpenRequest* pending = nextUnconfirmed(m_heardAt, m_heardAt);
        if (pending == nullptr)
            break;
        awaited.push_back(pending->own().lastTry.number);
        std::optional<std::uint64_t>& remindedIn = std::get<stage::Forwarded>(pending->stage).remindedIn;
        remindedIn = remindedIn.value_or(round);
    }
    return awaited;
}

// Several reminders may have been on their way, and only those since the last resend say anything new.
void OwnRequests::resendAsAsked(OpenRequest& pending, const ForwardResult& call)
{
    if (!isWithPresentLeader(pending))
        return;
    const auto& forwarded = std::get<stage::Forwarded>(pending.stage);
    const std::uint64_t round = roundOfCall(call);
    // The leader also calls for an ordered batch that no reminder has named, if a later one waits for it.
    if ((forwarded.remindedIn && round >= *forwarded.remindedIn)
        || (pending.isOrdered && round > forwarded.sentIn))
        send(pending, pending.own().lastTry.leader);
}

// A follower whose disk hangs may send no reminders.
void OwnRequests::resendUnreminded()
{
    if (now() - m_remindedAt < repeatAfter())
        return;
    while (OpenRequest* pending = nextUnconfirmed(now(), now() - repeatAfter()))
        send(*pending, pending->own().lastTry.leader);
}

} // namespace raft
