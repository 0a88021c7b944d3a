// SPDX-License-Identifier: MIT
#include "raftcore/node/followers/forwardedrequests.h"

#include "raftcore/node/requests/forwardresults.h"
#include "raftcore/wire/encoder.h"

namespace raft {

void ForwardedRequests::take(const ForwardHistory::Sender& from, Incarnation incarnation,
                             const Forward& message)
{
    if (message.op == ForwardOp::Find)
        return answerFind(from.node, message);
    std::optional<OpenRequest> pending = pendingOf(message);
    if (!pending)
        return;
    pending->asker = Forwarder{from, incarnation, message.request, message.term};
    if (message.op != ForwardOp::Append)
        enter(std::move(*pending));
    else if (!mayHaveAppended(message.term))
        takeAppend(std::move(*pending), message.after);
}

void ForwardedRequests::enter(OpenRequest pending)
{
    if (const std::size_t waiting = requests().countFor(pending.forwarder().sender.node);
        waiting >= options().maxRequests) {
        ForwardResult result;
        putReason(result, why::TooManyWaiting{waiting, options().maxRequests});
        return reply(pending, std::move(result));
    }
    requests().enter(std::move(pending));
    m_hasEntered = true;
}

void ForwardedRequests::dispatch()
{
    if (std::exchange(m_hasEntered, false))
        requests().dispatch();
}

// A node that cannot tell says nothing, and leaves the answer to another.
void ForwardedRequests::answerFind(const NodeId& from, const Forward& question)
{
    if (question.entries.empty())
        return;
    ForwardResult result;
    result.term = raft().currentTerm();
    result.request = question.request;
    const bool hasAppliedAll =
        question.to == endOfEarlierTerms ? appliedTerm() >= question.term : appliedIndex() >= question.to;
    if (const RecentBatches::Batch* batch = m_recent.find(question)) {
        if (wire::encodedResultSize(batch->result)
            > std::max(options().maxResultBytes, 2 * options().maxBatchBytes))
            return;
        result.ok = true;
        result.lastIndex = batch->last;
        result.result = batch->result;
        putTermOfBatch(result, batch->term);
    } else if (hasAppliedAll && m_recent.knowsAll(question)) {
        result.reason = ForwardResult::notFound;
    } else {
        return;
    }
    host().send(from, std::move(result));
}

// What a forward asks for, as a request of this node; nothing when no honest node can have sent it.
std::optional<OpenRequest> ForwardedRequests::pendingOf(const Forward& message) const
{
    OpenRequest pending;
    switch (message.op) {
    case ForwardOp::Range:
        pending.request.body = RangeRequest{message.from, message.to};
        return pending;
    case ForwardOp::Read:
        if (message.mode == ReadMode::Log || message.mode == ReadMode::Local
            || !machine().isQuestion(message.query))
            return std::nullopt;
        pending.request.body = ReadRequest{message.query, message.mode};
        return pending;
    case ForwardOp::Find:
        return std::nullopt;
    case ForwardOp::Append:
        break;
    }
    if (message.entries.empty())
        return std::nullopt;
    const ForwardedEntry& first = message.entries.front();
    if (first.type == EntryType::Command)
        pending.session = first.session;
    std::uint64_t serial = first.serial;
    for (const ForwardedEntry& entry : message.entries) {
        const bool isClients = entry.type == EntryType::Command
            || (entry.type == EntryType::Session && message.entries.size() == 1);
        const bool isOfOne =
            entry.session == first.session && (entry.session.isZero() || entry.serial == serial);
        if (!isClients || (!isOfOne && entry.type == EntryType::Command))
            return std::nullopt;
        ++serial;
    }
    pending.entries = message.entries;
    pending.request.body = AppendRequest{{}, message.prevLogIndex, message.prevLogTerm, pending.session};
    return pending;
}

// An earlier incarnation may have executed an append of this term. A refusal could then let it be done twice, so this one
// says nothing. A node that has lost its disk does not know which terms it led.
bool ForwardedRequests::mayHaveAppended(Term term) const
{
    return (term <= m_termAtStart && (term != m_assumedTerm || isOld(OldBehavior::UnconfirmedRefusals)))
        || (raft().hasForgotten() && !isOld(OldBehavior::UnsafeRecovery));
}

// A duplicate gets the original's answer, if there is one.
bool ForwardedRequests::isFirstArrival(const Forwarder& from)
{
    const auto standing =
        m_history.meet(from.sender, from.incarnation, from.number, !isOld(OldBehavior::ForwardsOnce));
    if (standing == ForwardHistory::Standing::Answered)
        host().send(from.sender.node, *m_history.answer(from.sender, from.number));
    return standing == ForwardHistory::Standing::New;
}

void ForwardedRequests::takeReminder(const ForwardHistory::Sender& from, Incarnation incarnation,
                                     std::uint64_t round, const std::vector<RequestId>& awaited)
{
    if (!leads())
        return;
    for (const RequestId number : awaited) {
        if (number == asksForNoOp)
            appendNoOp();
        else if (m_history.isNew(from, incarnation, number))
            host().send(from.node, callForResend(raft().currentTerm(), number, round));
        else if (const ForwardResult* lost = m_history.lostAnswer(from, incarnation, number, round, m_round))
            host().send(from.node, *lost);
    }
    callForMissing(from, incarnation, round, awaited);
}

// ---------------------------------------------------------------- results

void ForwardedRequests::accept(const OpenRequest& ended, RequestAccepted accepted)
{
    ForwardResult result;
    result.ok = true;
    result.entries = std::move(accepted.entries);
    result.lastIndex = accepted.lastIndex;
    result.mode = accepted.mode;
    if (const auto* range = ended.asks<RangeRequest>();
        range != nullptr && !isOld(OldBehavior::UnconfirmedRefusals)) {
        putFirstOfPiece(result, range->from);
    } else if (isEmbedded() && !ended.session.isZero()) { // An earlier leader may have appended the batch.
        if (const Term term = requests().termOfApplied(result.lastIndex); term != ended.forwarder().term)
            putTermOfBatch(result, term);
    }
    if (wire::encodedResultSize(accepted.result) <= options().maxResultBytes)
        result.result = std::move(accepted.result);
    else
        result.reason = resultTooLarge;
    reply(ended, std::move(result));
}

void ForwardedRequests::reject(const OpenRequest& ended, const RequestRejected& rejected)
{
    ForwardResult result;
    result.unknown = rejected.kind == RequestRejected::Class::OutcomeUnknown;
    result.leader = raft().leader().value_or(NodeId());
    result.lastIndex = raft().log().lastIndex();
    if (ended.isConfirmed)
        result.mode = ReadMode::ReadIndex;
    putReason(result, rejected.reason);
    if (const auto* bad = std::get_if<why::BadRequest>(&rejected.reason); bad != nullptr && isEmbedded())
        result.numbers = {std::to_underlying(bad->cause)};
    reply(ended, std::move(result));
}

void ForwardedRequests::reply(const OpenRequest& ended, ForwardResult result)
{
    const Forwarder& to = ended.forwarder();
    result.term = raft().currentTerm();
    result.request = to.number;
    if (ended.changesState())
        m_history.setAnswer(to.sender, to.incarnation, result, m_round);
    host().send(to.sender.node, std::move(result));
}

} // namespace raft
