// SPDX-License-Identifier: MIT
// One try at a leader: the forward, and what its result means.
#include "raftcore/node/clients/ownrequests.h"
#include "raftcore/node/requests/forwardresults.h"

namespace raft {

void OwnRequests::heardLeader(const NodeId& leader, std::uint64_t round)
{
    m_heardFrom = leader;
    m_heardRound = round;
    m_heardAt = now();
}

// A leader that is silent for an election timeout may be gone, and would never answer. So the request
// waits for the leader's next word, or for the next leader.
bool OwnRequests::forwardToLeader(OpenRequest& pending)
{
    const OwnClient::Try& last = pending.own().lastTry;
    const bool isHeard = raft().leader() == m_heardFrom && now() - m_heardAt < raft().options().electionTimeoutMin;
    if (!isHeard || (last.leader == m_heardFrom && last.term == raft().currentTerm()))
        return false;
    pending.stage = stage::Forwarded{guardFor(pending)};
    noteTried(pending);
    send(pending, m_heardFrom);
    return true;
}

void OwnRequests::send(OpenRequest& pending, const NodeId& leader)
{
    OwnClient::Try& last = pending.own().lastTry;
    Forward message;
    message.isResent = pending.mayBeResent() && last.number != 0;
    // A leader answers a number once, so another leadership is asked under another number. The numbers of ordered
    // forwards rise in the order in which they are sent.
    if (last.number == 0 && (!pending.isOrdered || pending.id > m_newestNumber)) {
        last.number = pending.id;
    } else if (last.number == 0 || last.leader != leader || last.term != raft().currentTerm()) {
        m_numbers.erase(last.number);
        last.number = requests().newNumber();
        m_numbers.emplace(last.number, pending.id);
    }
    if (pending.isOrdered)
        m_newestNumber = std::max(m_newestNumber, last.number);
    last.leader = leader;
    pending.own().noteTryIn(raft().currentTerm());
    message.term = last.term;
    message.request = last.number;
    if (pending.isThroughLog()) {
        putBatch(pending, message);
        if (pending.session.isZero() || pending.isOrdered)
            watch(pending);
    } else if (const auto* read = pending.asks<ReadRequest>()) {
        message.op = ForwardOp::Read;
        message.mode = read->mode;
        message.query = read->query;
    } else {
        message.op = ForwardOp::Range;
        message.from = firstToFetch(pending);
        message.to = pending.asks<RangeRequest>()->to;
    }
    auto& forwarded = std::get<stage::Forwarded>(pending.stage);
    forwarded.sentAt = now();
    forwarded.sentIn = m_heardRound;
    forwarded.remindedIn.reset();
    if (pending.mayBeResent())
        remindLater(pending, now());
    else if (pending.isRepeatable())
        requests().arm(now() + repeatAfter());
    host().send(leader, std::move(message));
}

void OwnRequests::putBatch(const OpenRequest& pending, Forward& message) const
{
    message.op = ForwardOp::Append;
    message.entries = pending.entries;
    message.after = predecessorOf(pending);
    if (const auto& guard = std::get<stage::Forwarded>(pending.stage).guard) {
        message.prevLogIndex = guard->lastIndex;
        message.prevLogTerm = guard->lastTerm;
    } else if (const auto* append = pending.asks<AppendRequest>()) {
        message.prevLogIndex = append->prevLogIndex;
        message.prevLogTerm = append->prevLogTerm;
        // Only index 0 has term 0, and a datagram cannot say otherwise. It names another entry that no log has.
        if (requests().isConditional(pending) && append->prevLogIndex && append->prevLogTerm
            && append->prevLogIndex->isZero() != append->prevLogTerm->isZero()) {
            message.prevLogIndex = Index(Index::limit - 1);
            message.prevLogTerm.reset();
        }
    }
}

void OwnRequests::watch(OpenRequest& pending)
{
    if (!std::exchange(pending.own().isWatched, true))
        m_watched.emplace(pending.entries.back().serial, pending.id);
}

// A read or its answer may have been lost. The leader does not remember reads, so no reminder can tell.
void OwnRequests::repeatReads()
{
    if (m_repeatable == 0)
        return;
    for (auto& [id, pending] : requests().all()) {
        const auto* forwarded = std::get_if<stage::Forwarded>(&pending.stage);
        if (forwarded == nullptr || !pending.isRepeatable() || pending.mayBeResent())
            continue;
        if (now() - forwarded->sentAt < repeatAfter()) {
            requests().arm(forwarded->sentAt + repeatAfter());
            continue;
        }
        // Under OldBehavior::ForwardsOnce, it may be a session's batch, whose try in an earlier term is still on its way.
        pending.mayBeDone = pending.mayBeDone || pending.own().lastTry.term != raft().currentTerm();
        send(pending, pending.own().lastTry.leader);
    }
}

// ---------------------------------------------------------------- the leader's result

void OwnRequests::takeResult(const NodeId& from, const ForwardResult& result)
{
    const auto renumbered = m_numbers.find(result.request);
    OpenRequest* const found = requests().find(renumbered != m_numbers.end() ? renumbered->second : result.request);
    if (found == nullptr || !found->isOwn())
        return; // It was answered, given up, or never asked.
    OpenRequest& pending = *found;
    const OwnClient& own = pending.own();
    if (own.inquiry && own.inquiry->number == result.request)
        return takeFinding(pending, result);
    if (own.lastTry.leader != from || own.lastTry.number != result.request)
        return;
    // A former leader's acceptance is as good as any.
    const bool isLateAcceptance = pending.followsLeader() && pending.is<stage::Waiting>() && result.ok;
    if (!pending.is<stage::Forwarded>() && !isLateAcceptance)
        return;
    if (result.reason == ForwardResult::notReceived)
        resendAsAsked(pending, result);
    else if (pending.asks<RangeRequest>() != nullptr)
        takePiece(pending, result);
    else if (result.ok && result.reason == resultTooLarge && !isOld(OldBehavior::BlockingRecovery))
        awaitOwnResult(pending, result);
    else if (result.ok)
        takeAcceptance(pending, result);
    else
        takeRejection(pending, result);
    if (!isOld(OldBehavior::Unordered)) // Others may have waited for this one.
        requests().dispatch();
}

void OwnRequests::takeAcceptance(OpenRequest& pending, const ForwardResult& result)
{
    RequestAccepted accepted;
    accepted.lastIndex = result.lastIndex;
    accepted.result = result.result;
    if (pending.isThroughLog())
        accepted.entries = pending.entriesIn(termOfBatch(result, pending.own().lastTry.term));
    else
        accepted.mode = result.mode;
    requests().accept(pending, std::move(accepted));
}

void OwnRequests::takeRejection(OpenRequest& pending, const ForwardResult& result)
{
    const Why why = whyOfForward(result);
    // It was certainly not done, so another leader may be asked, once one is known.
    const bool isElsewhere = std::holds_alternative<why::NotLeader>(why) || std::holds_alternative<why::LeaderChanged>(why)
        || (std::holds_alternative<why::Overwritten>(why) && (pending.isRepeatable() || pending.followsLeader()));
    if (!result.unknown && isElsewhere) {
        requests().waitAgain(pending);
        return requests().dispatch();
    }
    if (pending.followsLeader() && result.unknown && std::holds_alternative<why::TimedOut>(why))
        return; // This node's own log may still tell.
    if (const auto* moved = std::get_if<why::LogMoved>(&why); moved != nullptr && requests().isConditional(pending))
        return requests().refuseAsMoved(pending, moved->lastIndex, moved->lastTerm, result.mode && !result.unknown);
    if (result.unknown && pending.changesState())
        requests().reject(pending, why, RequestRejected::Class::OutcomeUnknown);
    else
        requests().refuse(pending, why);
}

} // namespace raft
