// SPDX-License-Identifier: MIT
// A node never applies the entries of a snapshot one by one, so it cannot see whether its own batch is among them. It
// asks the other members, which have applied them (RecentBatches). With their answer, it goes on as if it had done so itself.
//
// A node that is far behind asks too, after a failover. Its own log would tell only when it has caught up.
#include "raftcore/node/clients/ownrequests.h"
#include "raftcore/node/requests/forwardresults.h"

namespace raft {

// The snapshot's session table is in place, but the snapshot does not count as applied yet.
void OwnRequests::noteHidden(const Snapshot& snapshot)
{
    for (auto& [id, pending] : requests().all()) {
        if (!pending.followsLeader())
            continue;
        OwnClient& own = pending.own();
        const bool hidesEarlierTry = isInDoubt(pending) && own.firstTerm <= snapshot.term;
        const bool hidesLastTry = pending.isTried() && own.lastTry.term <= snapshot.term;
        if (!pending.isOrdered) {
            pending.mayBeDone = pending.mayBeDone || hidesEarlierTry;
            own.lastTry.isHidden = own.lastTry.isHidden || hidesLastTry;
            continue;
        }
        const auto standing = sessions().standingOf(pending.session, pending.entries.back().serial);
        const bool tableTells =
            standing == SessionTable::Standing::New || standing == SessionTable::Standing::Repeated;
        if (tableTells || !(hidesEarlierTry || hidesLastTry))
            continue;
        beginInquiry(pending, snapshot.index);
        m_inquireAt = Time();
    }
}

void OwnRequests::beginInquiry(OpenRequest& pending, Index to)
{
    std::optional<OwnClient::Inquiry>& inquiry = pending.own().inquiry;
    const Index from = inquiry ? inquiry->from : appliedIndex().next();
    endInquiry(pending);
    inquiry = {from, to, requests().newNumber()};
    m_numbers.emplace(inquiry->number, pending.id);
    m_inquiring.insert(pending.id);
}

void OwnRequests::reviewDoubts()
{
    if (knowsLeadersPast()
        && std::exchange(m_asksAboutEarlierTerms, false)) { // It may be that no member can tell.
        for (const RequestId id : std::set(m_inquiring)) {
            if (OpenRequest& pending = *requests().find(id); pending.own().inquiry->to == endOfEarlierTerms)
                endInquiry(pending);
        }
    }
    if (knowsLeadersPast() || !raft().leader() || now() < m_inquireAt)
        return;
    for (const RequestId id : m_ordered) {
        if (OpenRequest& pending = *requests().find(id);
            pending.is<stage::Waiting>() && !pending.own().inquiry && isInDoubt(pending)) {
            beginInquiry(pending, endOfEarlierTerms);
            m_asksAboutEarlierTerms = true;
        }
    }
}

// If no member tells, or the result is too large to travel, an append waits for this node's log while that makes progress.
void OwnRequests::noteCatchingUp(bool bySnapshot)
{
    OpenRequest* oldest = m_ordered.empty() ? nullptr : requests().find(*m_ordered.begin());
    if (oldest != nullptr && (bySnapshot || !knowsLeadersPast() || oldest->own().acceptedAt > appliedIndex()))
        oldest->deadline = now() + options().requestTimeout;
}

// Under OldBehavior::Unordered, there are no inquiries. If only a snapshot can hold the batch, no wait will tell.
bool OwnRequests::giveUpIfHidden(OpenRequest& pending)
{
    const bool isHidden = !pending.isRepeatable() && pending.mayBeDone && !isInDoubt(pending);
    if (isHidden)
        requests().reject(pending, why::TimedOut{}, RequestRejected::Class::OutcomeUnknown);
    return isHidden;
}

// The leader is asked first. It may have restarted or taken a snapshot from another, so later questions go to all members.
void OwnRequests::inquire()
{
    if (isEmbedded())
        reviewDoubts();
    if (m_inquiring.empty() || now() < m_inquireAt)
        return;
    m_inquireAt = now() + raft().options().electionTimeoutMin;
    for (const RequestId id : m_inquiring) {
        OpenRequest& pending = *requests().find(id);
        OwnClient::Inquiry& inquiry = *pending.own().inquiry;
        const ForwardedEntry& last = pending.entries.back();
        Forward question;
        question.term = raft().currentTerm();
        question.request = inquiry.number;
        question.op = ForwardOp::Find;
        question.entries = {{last.type, last.client, last.serial, last.session, last.acknowledged, {}}};
        question.from = inquiry.from;
        question.to = inquiry.to;
        question.firstTerm = pending.own().firstTerm;
        const bool asksAll = std::exchange(inquiry.wasSent, true);
        for (const NodeId& member : raft().configuration().members()) {
            if (member != raft().id() && (asksAll || member == raft().leader()))
                host().send(member, question);
        }
    }
}

void OwnRequests::takeFinding(OpenRequest& pending, const ForwardResult& result)
{
    if (result.ok && result.reason.empty()) {
        takeAcceptance(pending, result);
    } else if (result.reason == ForwardResult::notFound) {
        const Index end = pending.own().inquiry->to;
        endInquiry(pending);
        const auto* appended = std::get_if<stage::Appended>(&pending.stage);
        if (end == endOfEarlierTerms) { // No earlier try can ever be committed.
            pending.own().unansweredTerm = Term();
            pending.own().copy = {};
        } else if (isOverwritten(pending) || (appended != nullptr && appended->first <= end)) {
            requests().overwritten(pending, {appliedIndex(), appliedTerm()});
        }
    }
    if (m_inquiring.empty())
        requests().dispatch();
}

void OwnRequests::endInquiry(OpenRequest& pending)
{
    if (const auto inquiry = std::exchange(pending.own().inquiry, std::nullopt)) {
        m_numbers.erase(inquiry->number);
        m_inquiring.erase(pending.id);
    }
}

} // namespace raft
