// SPDX-License-Identifier: MIT
#include "raftcore/node/requests/requests.h"

#include "raftcore/node/clients/ownrequests.h"
#include "raftcore/node/followers/forwardedrequests.h"
#include "raftcore/node/replica/entrymarks.h"

#include <algorithm>
#include <utility>

namespace raft {

namespace {

// A ForwardResult names the forward by its number alone, and one that was asked for by the incarnation before may come
// late: so each incarnation has numbers of its own. All are exact in JSON (below 2⁵³).
RequestId numbersBefore(Incarnation incarnation)
{
    constexpr std::uint64_t known = std::uint64_t{1} << 20U;
    return (incarnation.value() + known - 1) % known << 32U;
}

bool isQuery(const OpenRequest& pending)
{
    return pending.asks<ReadRequest>() != nullptr || (pending.isThroughLog() && entrymark::isQuery(pending.entries.front()));
}

// The ordered requests that were never tried form a line, in which each waits while the one before it does. Thousands can
// wait there, so only the first must be in the list that dispatch() walks.
bool isInLine(const OpenRequest& pending)
{
    return pending.isOrdered && pending.is<stage::Waiting>() && pending.own().firstTerm.isZero();
}

std::optional<RequestId> nextInLine(const Requests::Map& all, RequestId after)
{
    const auto next = std::find_if(all.upper_bound(after), all.end(), [](const auto& each) { return isInLine(each.second); });
    return next != all.end() ? std::optional(next->first) : std::nullopt;
}

std::size_t roughSizeOf(const std::vector<ForwardedEntry>& entries)
{
    constexpr std::size_t besideData = 128;
    std::size_t bytes = 0;
    for (const ForwardedEntry& entry : entries)
        bytes += entry.data.size() + besideData;
    return bytes;
}

} // namespace

Requests::Requests(Incarnation incarnation) : m_lastNumber(numbersBefore(incarnation)) { }

OpenRequest* Requests::find(RequestId id)
{
    const auto found = m_pending.find(id);
    return found != m_pending.end() ? &found->second : nullptr;
}

const NodeId& Requests::nodeOf(const OpenRequest& pending) const
{
    return pending.isOwn() ? raft().options().id : pending.forwarder().sender.node;
}

std::size_t Requests::countFor(const NodeId& node) const
{
    if (isOld(OldBehavior::Unordered))
        return m_pending.size();
    const auto count = m_counts.find(node);
    return count != m_counts.end() ? count->second : 0;
}

OpenRequest& Requests::enter(OpenRequest pending)
{
    const RequestId id = pending.id = newNumber();
    pending.askedAt = now();
    pending.deadline = now() + options().requestTimeout;
    if (pending.isThroughLog() && !isOld(OldBehavior::ForwardsOnce))
        pending.resend = OpenRequest::Resend::ToSameLeader;
    arm(pending.deadline);
    ++m_counts[nodeOf(pending)];
    if (!pending.session.isZero())
        m_inSession.emplace(std::pair(pending.session, pending.entries.back().serial), id);
    m_waiting.push_back(id);
    return m_pending.emplace_hint(m_pending.end(), id, std::move(pending))->second;
}

void Requests::arm(Time deadline)
{
    if (m_armed && *m_armed <= deadline)
        return;
    m_armed = deadline;
    host().setRequestDeadline(deadline);
}

// ---------------------------------------------------------------- out of Waiting, and back

void Requests::holdAppends(bool areHeld)
{
    if (std::exchange(m_holdsAppends, areHeld) && !areHeld)
        dispatch();
}

void Requests::dispatch()
{
    if (m_waiting.empty())
        return;
    std::vector<RequestId> waiting = std::exchange(m_waiting, {});
    if (!isOld(OldBehavior::Unordered)) {
        std::ranges::sort(waiting);
        waiting.erase(std::ranges::unique(waiting).begin(), waiting.end());
    }
    ownRequests().beginDispatch();
    std::vector<RequestId> proposals;
    std::vector<Read> reads;
    bool isLineBlocked = false;
    for (std::size_t k = 0; k < waiting.size(); ++k) { // The list grows meanwhile.
        const RequestId id = waiting[k];
        OpenRequest* pending = find(id);
        if (pending != nullptr && isConditional(*pending) && !proposals.empty()) {
            propose(std::exchange(proposals, {})); // The condition must see the batches before it.
            pending = find(id);
        }
        if (pending == nullptr || !pending->is<stage::Waiting>())
            continue;
        const bool wasInLine = isInLine(*pending);
        if (wasInLine && isLineBlocked)
            continue;
        const Next next = advance(*pending);
        isLineBlocked = isLineBlocked || (wasInLine && next == Next::Wait);
        const auto behind = wasInLine && !isLineBlocked ? nextInLine(m_pending, id) : std::nullopt;
        if (behind && !std::ranges::binary_search(waiting, *behind))
            waiting.insert(std::ranges::lower_bound(waiting, *behind), *behind);
        switch (next) {
        case Next::Wait:
            m_waiting.push_back(id);
            if (pending->isOwn())
                ownRequests().noteWaiting(*pending);
            break;
        case Next::Propose:
            pending->stage = stage::Proposed{};
            pending->proposedBytes = roughSizeOf(pending->entries);
            m_proposedBytes += pending->proposedBytes;
            if (pending->isOwn())
                ownRequests().noteTried(*pending);
            else
                forwardedRequests().noteProposed(*pending);
            proposals.push_back(id);
            break;
        case Next::Confirm:
            pending->stage = stage::Confirming{};
            reads.push_back({id, pending->asks<ReadRequest>() != nullptr ? pending->asks<ReadRequest>()->mode : ReadMode::ReadIndex});
            break;
        case Next::Nothing:
            break;
        }
    }
    if (!proposals.empty())
        propose(proposals);
    for (const Read& read : reads)
        run(read);
}

// Next::Nothing: the request has got its answer, or was forwarded.
Requests::Next Requests::advance(OpenRequest& pending)
{
    const RangeRequest* range = pending.asks<RangeRequest>();
    if (range != nullptr)
        endPage(pending);
    if (!pending.isOwn() && (!leads() || raft().currentTerm() != pending.forwarder().term)) {
        refuse(pending, why::NotLeader{raft().leader().value_or(NodeId())});
        return Next::Nothing;
    }
    if (range != nullptr && (range->to <= readableIndex() || (leads() && isOld(OldBehavior::UnconfirmedRefusals)))) {
        answerRange(pending);
        return Next::Nothing;
    }
    if (committed().mode() == CommittedLog::Mode::Plain && isQuery(pending)) {
        refuse(pending, noStateToQuery()); // The node that took it did not know that yet.
        return Next::Nothing;
    }
    if (isHeldBack(pending))
        return Next::Wait;
    if (std::get<stage::Waiting>(pending.stage).passedAt)
        return refusePassed(pending);
    if (!pending.isOwn())
        return advanceAsLeader(pending);
    if (pending.followsLeader() && ownRequests().giveUpIfHidden(pending))
        return Next::Nothing;
    if (const std::optional<Index> passedAt = ownRequests().passedAt(pending)) {
        std::get<stage::Waiting>(pending.stage).passedAt = passedAt;
        return refusePassed(pending);
    }
    if (!ownRequests().mayTry(pending))
        return Next::Wait;
    if (leads())
        return advanceAsLeader(pending);
    return ownRequests().forwardToLeader(pending) ? Next::Nothing : Next::Wait;
}

Requests::Next Requests::advanceAsLeader(OpenRequest& pending)
{
    if (!pending.isThroughLog())
        return Next::Confirm;
    if ((options().waitsForFirstCommit && raft().commitIndex().isZero())
        || (m_proposedBytes >= options().maxProposedBytes && !pending.isAdministrative()))
        return Next::Wait;
    if (!pending.isOwn() && forwardedRequests().isPassed(pending)) {
        std::get<stage::Waiting>(pending.stage).passedAt = raft().log().lastIndex();
        return refusePassed(pending);
    }
    if (mayPropose(pending))
        return Next::Propose;
    if (pending.isConfirmed)
        return refuseIfCertain(pending) ? Next::Nothing : Next::Wait;
    return Next::Confirm;
}

// During a transfer, a batch waits for the new leader, or for this one if the transfer fails.
bool Requests::isHeldBack(const OpenRequest& pending) const
{
    return pending.isThroughLog() && !pending.isAdministrative()
        && (m_holdsAppends || (pending.mayBeResent() && raft().transferTarget()));
}

void Requests::propose(const std::vector<RequestId>& ids)
{
    Propose input;
    input.proposals.reserve(ids.size());
    for (const RequestId id : ids) {
        OpenRequest& pending = m_pending.at(id);
        Proposal& proposal = input.proposals.emplace_back();
        proposal.request = id;
        if (const auto* append = pending.asks<AppendRequest>(); append != nullptr && isOld(OldBehavior::UnconfirmedRefusals)) {
            proposal.prevLogIndex = append->prevLogIndex;
            proposal.prevLogTerm = append->prevLogTerm;
        }
        if (pending.isOwn())
            pending.own().lastTry.leader = raft().id();
        const bool keepsEntries = pending.isOwn() || !pending.session.isZero();
        proposal.entries = keepsEntries ? pending.entries : std::exchange(pending.entries, {});
    }
    run(std::move(input));
}

void Requests::waitAgain(OpenRequest& pending, stage::Waiting waiting)
{
    pending.stage = waiting;
    m_proposedBytes -= std::exchange(pending.proposedBytes, 0);
    if (pending.isOwn())
        pending.own().lastTry.isHidden = false;
    m_waiting.push_back(pending.id);
}

// ---------------------------------------------------------------- the end of a request

OpenRequest Requests::take(OpenRequest& pending)
{
    if (const auto behind = isInLine(pending) ? nextInLine(m_pending, pending.id) : std::nullopt)
        m_waiting.push_back(*behind);
    // The queue has moved, so the time that the later requests have spent in it does not count.
    if (const auto next = m_pending.upper_bound(pending.id); isEmbedded() && !pending.hasTimedOut && next != m_pending.end())
        next->second.deadline = now() + options().requestTimeout;
    --m_counts[nodeOf(pending)];
    m_proposedBytes -= pending.proposedBytes;
    if (pending.isOwn())
        ownRequests().forget(pending);
    if (!pending.session.isZero())
        unlist(m_inSession, std::pair(pending.session, pending.entries.back().serial), pending.id);
    return std::move(m_pending.extract(pending.id).mapped());
}

void Requests::accept(OpenRequest& pending, RequestAccepted accepted)
{
    if (pending.isOwn())
        ownRequests().accept(take(pending), std::move(accepted));
    else
        forwardedRequests().accept(take(pending), std::move(accepted));
}

void Requests::reject(OpenRequest& pending, Why reason, RequestRejected::Class kind)
{
    if (pending.changesState() && (pending.mayBeDone || ownRequests().isInDoubt(pending)))
        kind = RequestRejected::Class::OutcomeUnknown;
    if (pending.isOwn() && kind == RequestRejected::Class::OutcomeUnknown)
        ownRequests().noteGivenUp(pending);
    const OpenRequest ended = take(pending);
    if (ended.isOwn())
        host().answer(ended.request.client, ended.request.serial, RequestRejected{std::move(reason), kind});
    else
        forwardedRequests().reject(ended, {std::move(reason), kind});
}

void Requests::refuse(OpenRequest& pending, Why reason)
{
    if (!pending.isOwn() || !ownRequests().outlivesRefusal(pending))
        reject(pending, std::move(reason), RequestRejected::Class::Refused);
}

void Requests::giveUp(OpenRequest& pending)
{
    pending.hasTimedOut = true;
    const Duration waited = now() - pending.askedAt;
    const bool mayBeDone = ownRequests().isInDoubt(pending) || (pending.followsLeader() && pending.mayBeDone);
    Why reason = why::TimedOut{waited};
    if (pending.is<stage::Waiting>() && !pending.isConfirmed && !mayBeDone) {
        const std::optional<NodeId> target = pending.mayBeResent() ? raft().transferTarget() : std::nullopt;
        const std::optional<NodeId> leader = raft().leader();
        const bool hasLeader = leads() || (leader && raft().hasHeard(*leader, now() - raft().options().electionTimeoutMin));
        if (target)
            reason = why::Transferring{*target};
        else if (!pending.isOrdered || !hasLeader) // Otherwise it has waited for its turn.
            reason = why::NoLeader{waited};
    }
    using enum RequestRejected::Class;
    reject(pending, std::move(reason), pending.isTried() && pending.changesState() ? OutcomeUnknown : Refused);
}

void Requests::expire()
{
    while (!m_pending.empty() && m_pending.begin()->second.deadline <= now())
        giveUp(m_pending.begin()->second);
    m_armed.reset();
    if (!m_pending.empty())
        arm(m_pending.begin()->second.deadline);
}

// A node that has forwarded a request finds out by itself.
void Requests::abandon()
{
    using enum RequestRejected::Class;
    while (!m_pending.empty()) {
        OpenRequest& pending = m_pending.begin()->second;
        if (pending.isOwn())
            reject(pending, why::NodeStopped{}, pending.changesState() && !pending.is<stage::Waiting>() ? OutcomeUnknown : Refused);
        else
            take(pending);
    }
}

} // namespace raft
