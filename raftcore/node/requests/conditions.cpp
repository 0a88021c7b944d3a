// SPDX-License-Identifier: MIT
// Appends that a leader may have to refuse: those with a condition, and those to a full log.
//
// If the leader's own log allows the batch, it appends it at once, because a commit proves that log right. A refusal
// commits nothing. So the leader first confirms its commit index as for a read (dissertation §6.4), and then judges by
// the committed entries alone. While only uncommitted ones break its condition, the batch waits.
#include "raftcore/node/replica/replica.h"

#include <algorithm>

namespace raft {

bool Replica::isConditional(const Pending& pending) const
{
    const auto* append = std::get_if<AppendRequest>(&pending.request.body);
    return append != nullptr && (append->prevLogIndex || append->prevLogTerm)
        && !m_raft.options().has(OldBehavior::UnconfirmedRefusals);
}

bool Replica::isLogFullFor(const Pending& pending) const
{
    const auto isKept = [this](const ForwardedEntry& entry) { return m_committed.wouldKeep(entry); };
    return m_committed.keptBytes() >= m_options.maxLogBytes && std::ranges::any_of(pending.entries, isKept);
}

bool Replica::mayPropose(const Pending& pending) const
{
    const Log& log = m_raft.log();
    return !isLogFullFor(pending)
        && (!isConditional(pending)
            || m_committed.check(log, log.lastIndex(), std::get<AppendRequest>(pending.request.body))
                == CommittedLog::Condition::Holds);
}

// False if the batch still waits for its answer.
bool Replica::refuseIfCertain(PendingMap::iterator it, ReplicaHost& host)
{
    using enum CommittedLog::Condition;
    using enum SessionTable::Standing;
    if (acceptIfDone(it, host)) // The batch itself has moved the log.
        return true;
    const Pending& pending = it->second;
    const Log& log = m_raft.log();
    const Index last = readableIndex();
    const auto& append = std::get<AppendRequest>(pending.request.body);
    if (append.prevLogIndex > last && append.prevLogIndex <= log.lastIndex())
        return false;

    const auto standing = pending.session.isZero()
        ? New
        : m_sessions.standingOf(pending.session, pending.entries.back().serial);
    if (standing == Outdated || standing == Unknown)
        answerFromTable(it, standing, Term(), host);
    else if (const auto condition = m_committed.check(log, last, append); condition != Holds)
        refuseAsMoved(it, last, log.termAt(last).value_or(Term()), condition == Fails, host);
    else if (isLogFullFor(pending))
        refuse(it,
               why::BadRequest{"the log is full (maxLogBytes is " + std::to_string(m_options.maxLogBytes)
                               + "); trim() it to make room"},
               host);
    else
        return false;
    return true;
}

// Once a committed entry has broken the condition, no attempt at this batch can succeed any more. Without such a
// proof, another attempt in its session still may.
void Replica::refuseAsMoved(PendingMap::iterator it, Index last, Term lastTerm, bool isProven,
                            ReplicaHost& host)
{
    Pending& pending = it->second;
    const auto& append = std::get<AppendRequest>(pending.request.body);
    if (!pending.session.isZero() && append.prevLogIndex && *append.prevLogIndex <= last)
        pending.mayBeDone = !isProven;
    refuse(it,
           why::LogMoved{append.prevLogIndex.value_or(last), append.prevLogTerm.value_or(lastTerm), last,
                         lastTerm},
           host);
}

} // namespace raft
