// SPDX-License-Identifier: MIT
#include "raftcore/node/replica/replica.h"

#include "raftcore/wire/encoder.h"

#include <algorithm>
#include <utility>

namespace raft {

namespace {

Why noStateToQuery() { return why::BadRequest{"a plain log has no state to query; read it with IndexRange"}; }

bool isQuery(const ClientRequest& request, const std::vector<ForwardedEntry>& entries)
{
    return std::holds_alternative<ReadRequest>(request.body)
        || (!entries.empty() && entries.front().session.isZero() && entries.front().acknowledged == CommittedLog::queryMark);
}

} // namespace

// ---------------------------------------------------------------- a client asks

void limitNumbers(ClientRequest& request)
{
    const auto limit = []<class Number>(Number& number) { number = std::min(number, Number(Number::limit - 1)); };
    if (auto* range = std::get_if<RangeRequest>(&request.body)) {
        limit(range->from);
        limit(range->to);
    } else if (auto* close = std::get_if<CloseRequest>(&request.body)) {
        limit(close->session);
    } else if (auto* append = std::get_if<AppendRequest>(&request.body)) {
        limit(append->session);
        if (append->prevLogIndex)
            limit(*append->prevLogIndex);
        if (append->prevLogTerm)
            limit(*append->prevLogTerm);
        if (append->session.isZero())
            append->acknowledged = append->sessionSerial = 0;
    }
}

void Replica::submit(Time now, std::vector<ClientRequest> requests, ReplicaHost& host)
{
    for (ClientRequest& request : requests) {
        limitNumbers(request);
        if (std::optional<Why> why = reasonToRefuse(request)) {
            host.answer(request.client, request.serial,
                        RequestRejected{std::move(*why), RequestRejected::Class::Refused});
            continue;
        }
        if (const auto* read = std::get_if<ReadRequest>(&request.body); read != nullptr && read->mode == ReadMode::Local) {
            answerLocally(request, host);
            continue;
        }
        Pending pending;
        pending.entries = entriesOf(request);
        if (const auto* append = std::get_if<AppendRequest>(&request.body))
            pending.session = append->session;
        pending.request = std::move(request);
        enter(now, std::move(pending), host);
    }
    dispatch(now, host);
}

std::optional<Why> Replica::reasonToRefuse(const ClientRequest& request) const
{
    std::optional<Why> why = std::visit(
        Overloaded{
            [&](const RangeRequest& range) -> std::optional<Why> {
                if (range.from.isZero() || range.to < range.from)
                    return why::BadRequest{"a range needs a first index of at least 1 and a last one not below it"};
                return std::nullopt;
            },
            [&](const AppendRequest& append) { return reasonToRefuse(append, request); },
            [&](const ReadRequest& read) -> std::optional<Why> {
                if (m_committed.mode() == CommittedLog::Mode::Plain || m_holdsAppends)
                    return noStateToQuery();
                if (!m_machine->isQuestion(read.query))
                    return why::BadRequest{"not a question: " + read.query};
                return std::nullopt;
            },
            [](const auto&) { return std::optional<Why>(); },
        },
        request.body);
    if (!why)
        why = reasonOfSize(request);
    if (!why && m_pending.size() >= m_options.maxRequests)
        return why::TooManyWaiting{m_pending.size(), m_options.maxRequests};
    return why;
}

std::optional<Why> Replica::reasonToRefuse(const AppendRequest& append, const ClientRequest& request) const
{
    if (append.entries.empty())
        return why::BadRequest{"the batch holds no entries"};
    const std::uint64_t largest = std::max(request.serial, append.sessionSerial) + append.entries.size();
    if (std::max(largest, append.sessionSerial) >= Index::limit || append.acknowledged >= Index::limit)
        return why::BadRequest{"serials lie below 2^53"};
    return std::nullopt;
}

std::optional<Why> Replica::reasonOfSize(const ClientRequest& request) const
{
    const bool mayBeLarge = m_options.maxBatchBytes != 0;
    std::size_t bytes = 0;
    if (const auto* append = std::get_if<AppendRequest>(&request.body)) {
        if (mayBeLarge && append->entries.size() > wire::mostEntries)
            return why::BadRequest{"a batch holds at most " + std::to_string(wire::mostEntries) + " entries"};
        const std::uint64_t largest = std::max(request.serial, append->sessionSerial) + append->entries.size();
        for (const std::string& data : append->entries) {
            bytes += mayBeLarge ? data.size()
                                : wire::encodedSize(ForwardedEntry{EntryType::Command, request.client, largest,
                                                                   append->session, append->acknowledged, data});
        }
    } else if (const auto* read = std::get_if<ReadRequest>(&request.body); read != nullptr && mayBeLarge) {
        bytes = read->query.size();
    }
    const std::size_t limit = mayBeLarge ? m_options.maxBatchBytes : m_options.raft.maxAppendBytes;
    return bytes > limit ? std::optional<Why>(why::TooLarge{bytes, limit}) : std::nullopt;
}

// What goes through the log for a request; nothing for what only asks.
std::vector<ForwardedEntry> Replica::entriesOf(const ClientRequest& request) const
{
    std::vector<ForwardedEntry> entries;
    const auto one = [&](EntryType type, Index session, std::string data) {
        entries.push_back(ForwardedEntry{type, request.client, request.serial, session, 0, std::move(data)});
    };
    std::visit(Overloaded{
                   [&](const AppendRequest& append) {
                       std::uint64_t serial = append.sessionSerial != 0 ? append.sessionSerial : request.serial;
                       std::uint64_t acknowledged = append.acknowledged;
                       // Outside a session, that field is free to tell a client's attempts apart.
                       if (append.session.isZero() && request.attempt > 0 && !m_raft.options().has(OldBehavior::ForwardsOnce))
                           acknowledged = CommittedLog::queryMark + request.attempt;
                       entries.reserve(append.entries.size());
                       for (const std::string& data : append.entries)
                           entries.push_back(ForwardedEntry{EntryType::Command, request.client, serial++,
                                                            append.session, acknowledged, data});
                   },
                   [&](const ReadRequest& read) {
                       if (read.mode != ReadMode::Log)
                           return;
                       one(EntryType::Command, Index(), read.query);
                       entries.back().acknowledged = isEmbedded() ? CommittedLog::queryMark : 0;
                   },
                   [&](const RegisterRequest& open) {
                       one(EntryType::Session, Index(),
                           SessionTable::registering(open.limit != 0 ? open.limit : m_options.maxSessions));
                   },
                   [&](const CloseRequest& close) {
                       one(EntryType::Session, close.session, std::string(SessionTable::closing));
                   },
                   [](const RangeRequest&) {},
               },
               request.body);
    return entries;
}

// Deliberately stale: what this node has applied, whoever leads and however long ago that was.
void Replica::answerLocally(const ClientRequest& request, ReplicaHost& host) const
{
    RequestAccepted accepted;
    accepted.lastIndex = m_applied;
    accepted.result = m_machine->query(std::get<ReadRequest>(request.body).query);
    accepted.mode = ReadMode::Local;
    host.answer(request.client, request.serial, accepted);
}

void Replica::enter(Time now, Pending pending, ReplicaHost& host)
{
    pending.askedAt = now;
    pending.deadline = now + m_options.requestTimeout;
    pending.mayBeResent = isThroughLog(pending) && !m_raft.options().has(OldBehavior::ForwardsOnce);
    // Closing a session twice does no harm, and the Administrator asks the next leader itself.
    pending.followsLeader = pending.mayBeResent && !pending.origin && changesState(pending) && !isAdministrative(pending)
        && !std::holds_alternative<CloseRequest>(pending.request.body);
    const RequestId id = ++m_lastRequest;
    arm(pending.deadline, host);
    if (isRepeatable(pending))
        ++m_repeatable;
    if (!pending.session.isZero())
        m_inSession.emplace(std::pair(pending.session, pending.entries.back().serial), id);
    m_pending.emplace_hint(m_pending.end(), id, std::move(pending));
    m_waiting.push_back(id);
}

void Replica::arm(Time deadline, ReplicaHost& host)
{
    if (m_armed && *m_armed <= deadline)
        return;
    m_armed = deadline;
    host.setRequestDeadline(deadline);
}

bool Replica::isThroughLog(const Pending& pending) { return !pending.entries.empty(); }

bool Replica::isAdministrative(const Pending& pending)
{
    return isThroughLog(pending) && pending.entries.front().client.starts_with(adminClientPrefix);
}

// Whether it could have an effect later, when nobody knows what became of it.
bool Replica::changesState(const Pending& pending)
{
    return !std::holds_alternative<RangeRequest>(pending.request.body)
        && !std::holds_alternative<ReadRequest>(pending.request.body);
}

// What a node may ask again for its own client: what changes nothing, what a session protects, and closing, which
// has the same end however often it is done.
bool Replica::isRepeatable(const Pending& pending)
{
    return !pending.origin
        && (!changesState(pending) || !pending.session.isZero()
            || std::holds_alternative<CloseRequest>(pending.request.body));
}

// ---------------------------------------------------------------- waiting, proposing, answering

void Replica::holdAppends(Time now, bool areHeld, ReplicaHost& host)
{
    if (std::exchange(m_holdsAppends, areHeld) && !areHeld)
        dispatch(now, host);
}

void Replica::dispatch(Time now, ReplicaHost& host)
{
    const bool leads = m_raft.role() == Role::Leader;
    const std::optional<NodeId> leader = m_raft.leader();
    const bool isTransferring = m_raft.transferTarget().has_value();
    std::vector<RequestId> proposals;
    std::vector<Read> reads;
    const std::vector<RequestId> waiting = std::exchange(m_waiting, {});
    for (const RequestId id : waiting) {
        auto it = m_pending.find(id);
        if (it != m_pending.end() && isConditional(it->second) && !proposals.empty()) {
            propose(now, std::exchange(proposals, {}), host); // The condition must see the batches before it.
            it = m_pending.find(id);
        }
        if (it == m_pending.end() || it->second.stage != Stage::Waiting)
            continue;
        Pending& pending = it->second;
        const auto* range = std::get_if<RangeRequest>(&pending.request.body);
        if (range != nullptr)
            endPage(pending);
        if (pending.origin && (!leads || m_raft.currentTerm() != pending.origin->term)) {
            refuse(it, why::NotLeader{leader.value_or(NodeId())}, host);
        } else if (range != nullptr && (range->to <= readableIndex() || (leads && m_raft.options().has(OldBehavior::UnconfirmedRefusals)))) {
            answerRange(it, host);
        } else if (m_committed.mode() == CommittedLog::Mode::Plain && isQuery(pending.request, pending.entries)) {
            refuse(it, noStateToQuery(), host); // The node that took it did not know that yet.
        } else if (m_holdsAppends && isThroughLog(pending) && !isAdministrative(pending)) {
            m_waiting.push_back(id);
        } else if (isTransferring && pending.mayBeResent && !isAdministrative(pending)) {
            m_waiting.push_back(id); // for the new leader, or for this one if the transfer fails
        } else if (pending.followsLeader && !isRepeatable(pending) && pending.mayBeDone && !isInDoubt(pending)) {
            // Only a snapshot can hold it now, and no wait will tell.
            reject(it, why::TimedOut{}, RequestRejected::Class::OutcomeUnknown, host);
        } else if (pending.followsLeader && !mayTry(pending)) {
            m_waiting.push_back(id);
        } else if (leads && isThroughLog(pending) && m_options.waitsForFirstCommit && m_raft.commitIndex().isZero()) {
            m_waiting.push_back(id);
        } else if (leads && isThroughLog(pending) && mayPropose(pending)) {
            pending.stage = Stage::Proposed;
            pending.leader = m_raft.id();
            proposals.push_back(id);
        } else if (leads && pending.isConfirmed) {
            if (!refuseIfCertain(it, host))
                m_waiting.push_back(id);
        } else if (leads) {
            const auto* read = std::get_if<ReadRequest>(&pending.request.body);
            pending.stage = Stage::Confirming;
            reads.push_back({id, read != nullptr ? read->mode : ReadMode::ReadIndex});
        } else if (leader && isHeard(*leader, now) && (pending.leader != *leader || pending.term != m_raft.currentTerm())) {
            guardIfNeeded(pending);
            forward(now, it, *leader, host);
        } else {
            m_waiting.push_back(id);
        }
    }
    if (!proposals.empty())
        propose(now, proposals, host);
    for (const Read& read : reads) {
        m_raft.step(now, read, m_effects);
        carryOut(host);
    }
}

void Replica::propose(Time now, const std::vector<RequestId>& ids, ReplicaHost& host)
{
    Propose input;
    input.proposals.reserve(ids.size());
    for (const RequestId id : ids) {
        Pending& pending = m_pending.at(id);
        Proposal& proposal = input.proposals.emplace_back();
        proposal.request = id;
        if (const auto* append = std::get_if<AppendRequest>(&pending.request.body); append != nullptr && m_raft.options().has(OldBehavior::UnconfirmedRefusals)) {
            proposal.prevLogIndex = append->prevLogIndex;
            proposal.prevLogTerm = append->prevLogTerm;
        }
        if (isRepeatable(pending) || !pending.session.isZero() || pending.watchedSerial)
            proposal.entries = pending.entries;
        else
            proposal.entries = std::exchange(pending.entries, {});
    }
    run(now, input, host);
}

void Replica::proposalRefused(const ProposalRefused& refused, ReplicaHost& host)
{
    if (const auto it = m_pending.find(refused.request); it != m_pending.end())
        refuse(it, refused.why, host);
}

// A leader that is silent for an election timeout may be gone, and what it is asked then is answered by nobody. It waits for
// the leader's next word, or for the next leader.
bool Replica::isHeard(const NodeId& leader, Time now) const
{
    return m_heardFrom == leader && now - m_heardAt < m_raft.options().electionTimeoutMin;
}

// ---------------------------------------------------------------- asking again

// The outcome of what was tried is not known, or it was certainly not done: it is asked of the next leader.
void Replica::waitAgain(PendingMap::iterator it)
{
    it->second.stage = Stage::Waiting;
    it->second.guard.reset();
    it->second.isHidden = false;
    m_waiting.push_back(it->first);
}

// Like waitAgain(), but the leader that was asked last may be asked once more.
void Replica::askAnyLeaderAgain(PendingMap::iterator it)
{
    it->second.leader = {};
    it->second.isConfirmed = false;
    waitAgain(it);
}

// Another leader, or a new term of the same one: what the one before was asked for may never be answered.
void Replica::askNewLeader()
{
    const std::optional<NodeId> leader = m_raft.leader();
    if (!leader || (*leader == m_leader && m_raft.currentTerm() == m_leaderTerm))
        return;
    m_leader = *leader;
    m_leaderTerm = m_raft.currentTerm();
    for (auto it = m_pending.begin(); it != m_pending.end(); ++it) {
        Pending& pending = it->second;
        const bool isTried = pending.stage == Stage::Forwarded || pending.stage == Stage::Appended;
        if (!isTried || (pending.leader == m_leader && pending.term == m_leaderTerm))
            continue;
        // A deposed leader waits for the fate of its own entry, and tells its client if that was overwritten.
        if (pending.followsLeader && (pending.stage == Stage::Forwarded || isRepeatable(pending))) {
            leaveInDoubt(it);
        } else if (isRepeatable(pending)) {
            pending.mayBeDone = true;
            waitAgain(it);
        }
    }
}

// A read or its answer may have been lost. The leader does not remember reads, so no reminder can tell.
void Replica::askAgain(Time now, ReplicaHost& host)
{
    if (m_repeatable == 0)
        return;
    for (auto it = m_pending.begin(); it != m_pending.end(); ++it) {
        Pending& pending = it->second;
        if (pending.stage != Stage::Forwarded || !isRepeatable(pending) || pending.mayBeResent)
            continue;
        if (now - pending.triedAt >= repeatAfter())
            forward(now, it, pending.leader, host);
        else
            arm(pending.triedAt + repeatAfter(), host);
    }
}

// ---------------------------------------------------------------- the end of a request

Replica::Pending Replica::take(PendingMap::iterator it)
{
    Pending pending = std::move(it->second);
    const RequestId id = it->first;
    m_pending.erase(it);
    m_numbers.erase(pending.number);
    if (isRepeatable(pending))
        --m_repeatable;
    const auto unlist = [id](auto& list, const auto& key) {
        const auto [first, last] = list.equal_range(key);
        const auto own = std::find_if(first, last, [id](const auto& each) { return each.second == id; });
        if (own != last)
            list.erase(own);
    };
    if (!pending.session.isZero())
        unlist(m_inSession, std::pair(pending.session, pending.entries.back().serial));
    if (pending.watchedSerial)
        unlist(m_watched, *pending.watchedSerial);
    if (!pending.doneAt.isZero())
        unlist(m_lateReads, pending.doneAt);
    return pending;
}

void Replica::accept(PendingMap::iterator it, RequestAccepted accepted, ReplicaHost& host)
{
    const Pending pending = take(it);
    if (!pending.origin) {
        if (const auto* read = std::get_if<ReadRequest>(&pending.request.body); read != nullptr && read->mode == ReadMode::Log) {
            accepted.mode = ReadMode::Log;
            accepted.entries.clear();
        }
        return host.answer(pending.request.client, pending.request.serial, accepted);
    }
    ForwardResult result;
    result.term = m_raft.currentTerm();
    result.request = pending.origin->request;
    result.ok = true;
    result.entries = std::move(accepted.entries);
    result.lastIndex = accepted.lastIndex;
    result.mode = accepted.mode;
    if (const auto* range = std::get_if<RangeRequest>(&pending.request.body); range != nullptr && !m_raft.options().has(OldBehavior::UnconfirmedRefusals)) {
        result.numbers = {range->from.value()};
    } else if (isEmbedded() && !pending.session.isZero()) { // An earlier leader may have appended the batch.
        if (const Term term = termOfApplied(result.lastIndex, host); term != pending.origin->term)
            result.numbers = {term.value()};
    }
    if (wire::encodedResultSize(accepted.result) <= m_options.maxResultBytes)
        result.result = std::move(accepted.result);
    else
        result.reason = resultTooLarge;
    reply(*pending.origin, std::move(result), changesState(pending), host);
}

void Replica::reject(PendingMap::iterator it, Why reason, RequestRejected::Class kind, ReplicaHost& host)
{
    const Pending pending = take(it);
    if ((pending.mayBeDone || isInDoubt(pending)) && changesState(pending))
        kind = RequestRejected::Class::OutcomeUnknown;
    if (!pending.origin)
        return host.answer(pending.request.client, pending.request.serial, RequestRejected{std::move(reason), kind});
    ForwardResult result;
    result.term = m_raft.currentTerm();
    result.request = pending.origin->request;
    result.unknown = kind == RequestRejected::Class::OutcomeUnknown;
    result.leader = m_raft.leader().value_or(NodeId());
    result.lastIndex = m_raft.log().lastIndex();
    if (pending.isConfirmed)
        result.mode = ReadMode::ReadIndex;
    putReason(result, reason);
    reply(*pending.origin, std::move(result), changesState(pending), host);
}

void Replica::refuse(PendingMap::iterator it, Why reason, ReplicaHost& host)
{
    // The refusal is of one try. It says nothing about an earlier one, and the client has not asked for a guard.
    if (isInDoubt(it->second) || it->second.guard) {
        it->second.awaitsCertainty = true;
        return askAnyLeaderAgain(it);
    }
    reject(it, std::move(reason), RequestRejected::Class::Refused, host);
}

void Replica::giveUp(PendingMap::iterator it, Time now, ReplicaHost& host)
{
    const Pending& pending = it->second;
    const Duration waited = now - pending.askedAt;
    const bool isTried = pending.stage != Stage::Waiting && pending.stage != Stage::Confirming;
    const bool mayBeDone = isInDoubt(pending) || (pending.followsLeader && pending.mayBeDone);
    Why reason = why::TimedOut{waited};
    if (pending.stage == Stage::Waiting && !pending.isConfirmed && !mayBeDone) {
        const std::optional<NodeId> target = pending.mayBeResent ? m_raft.transferTarget() : std::nullopt;
        reason = target ? Why(why::Transferring{*target}) : Why(why::NoLeader{waited});
    }
    reject(it, std::move(reason),
           isTried && changesState(pending) ? RequestRejected::Class::OutcomeUnknown : RequestRejected::Class::Refused, host);
}

void Replica::expireRequests(Time now, ReplicaHost& host)
{
    while (!m_pending.empty() && m_pending.begin()->second.deadline <= now)
        giveUp(m_pending.begin(), now, host);
    m_armed.reset();
    if (!m_pending.empty())
        arm(m_pending.begin()->second.deadline, host);
    askAgain(now, host);
}

void Replica::abandonRequests(ReplicaHost& host)
{
    m_repeatable = 0;
    m_inSession.clear();
    m_watched.clear();
    m_lateReads.clear();
    m_numbers.clear();
    m_reminders.clear();
    const PendingMap pending = std::exchange(m_pending, {});
    for (const auto& [id, request] : pending) {
        if (request.origin)
            continue; // the node that passed it on finds out by itself
        const bool mayBeDone = changesState(request) && (request.stage != Stage::Waiting || request.mayBeDone || isInDoubt(request));
        host.answer(request.request.client, request.request.serial,
                    RequestRejected{why::NodeStopped{}, mayBeDone ? RequestRejected::Class::OutcomeUnknown
                                                                  : RequestRejected::Class::Refused});
    }
}

} // namespace raft
