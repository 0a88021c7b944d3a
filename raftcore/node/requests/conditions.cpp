// SPDX-License-Identifier: MIT
// Appends that a leader may have to refuse: those with a condition, those to a full log, and retries that have grown.
//
// If the leader's own log allows the batch, it appends it at once, because a commit proves that log right. A refusal
// commits nothing. So the leader first confirms its commit index as for a read (dissertation §6.4), and then judges by
// the committed entries alone. While only uncommitted ones break its condition, the batch waits.
#include "raftcore/node/clients/ownrequests.h"
#include "raftcore/node/requests/requests.h"

#include <algorithm>

namespace raft {

bool Requests::isConditional(const OpenRequest& pending) const
{
    const auto* append = std::get_if<AppendRequest>(&pending.request.body);
    return append != nullptr && (append->prevLogIndex || append->prevLogTerm)
        && !isOld(OldBehavior::UnconfirmedRefusals);
}

bool Requests::isLogFullFor(const OpenRequest& pending) const
{
    const auto isKept = [this](const ForwardedEntry& entry) { return committed().wouldKeep(entry); };
    return committed().keptBytes() >= options().maxLogBytes && std::ranges::any_of(pending.entries, isKept);
}

// Its first serial belongs to a shorter batch, so only its end would take effect.
bool Requests::hasGrown(const OpenRequest& pending) const
{
    return isEmbedded() && !pending.session.isZero()
        && sessions().replyTo(pending.session, pending.entries.front().serial) != nullptr
        && sessions().replyTo(pending.session, pending.entries.back().serial) == nullptr;
}

bool Requests::mayPropose(const OpenRequest& pending) const
{
    const Log& log = raft().log();
    return !isLogFullFor(pending) && !hasGrown(pending)
        && (!isConditional(pending)
            || committed().check(log, log.lastIndex(), std::get<AppendRequest>(pending.request.body))
                == CommittedLog::Condition::Holds);
}

// False if the batch still waits for its answer.
bool Requests::refuseIfCertain(OpenRequest& pending)
{
    using enum CommittedLog::Condition;
    using enum SessionTable::Standing;
    if (acceptIfDone(pending)) // The batch itself has moved the log.
        return true;
    const Log& log = raft().log();
    const Index last = readableIndex();
    const auto& append = std::get<AppendRequest>(pending.request.body);
    if (append.prevLogIndex > last && append.prevLogIndex <= log.lastIndex())
        return false;

    const auto standing = pending.session.isZero()
        ? New
        : sessions().standingOf(pending.session, pending.entries.back().serial);
    if (standing == Outdated || standing == Unknown)
        answerFromTable(pending, standing, Term());
    else if (hasGrown(pending))
        refuse(pending, why::BadRequest{"the session has used this serial for a shorter batch"});
    else if (const auto condition = committed().check(log, last, append); condition != Holds)
        refuseAsMoved(pending, last, log.termAt(last).value_or(Term()), condition == Fails);
    else if (isLogFullFor(pending))
        refuse(pending,
               why::BadRequest{"the log is full (maxLogBytes is " + std::to_string(options().maxLogBytes)
                                   + "); trim() it to make room",
                               why::BadRequest::Cause::LogFull});
    else
        return false;
    return true;
}

// The later append that has passed this one was committed after this one was asked. So a node that has applied it knows
// enough to give a better reason.
Requests::Next Requests::refusePassed(OpenRequest& pending)
{
    const Index passedAt = *std::get<stage::Waiting>(pending.stage).passedAt;
    if (appliedIndex() < passedAt || ownRequests().isInDoubt(pending))
        return Next::Wait;
    pending.isConfirmed = !passedAt.isZero();
    if (!pending.isConfirmed || pending.asks<AppendRequest>() == nullptr || !refuseIfCertain(pending))
        refuse(pending, why::OutOfOrder{});
    return Next::Nothing;
}

// Once a committed entry has broken the condition, no attempt at this batch can succeed any more. Without such a
// proof, another attempt in its session still may.
void Requests::refuseAsMoved(OpenRequest& pending, Index last, Term lastTerm, bool isProven)
{
    const auto& append = std::get<AppendRequest>(pending.request.body);
    if (!pending.session.isZero() && append.prevLogIndex && *append.prevLogIndex <= last)
        pending.mayBeDone = !isProven;
    refuse(pending,
           why::LogMoved{append.prevLogIndex.value_or(last), append.prevLogTerm.value_or(lastTerm), last,
                         lastTerm});
}

} // namespace raft
