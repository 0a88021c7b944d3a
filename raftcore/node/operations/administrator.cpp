// SPDX-License-Identifier: MIT
// The side of the node that was asked.
#include "raftcore/node/operations/administrator.h"

#include <algorithm>

namespace raft {

Administrator::Administrator(Replica& replica, ReplicaHost& host, Peers& peers, const std::string& client,
                             Duration timeout, Answered answered)
    : m_replica(replica)
    , m_host(host)
    , m_peers(peers)
    , m_client(std::string(adminClientPrefix) + client)
    , m_timeout(timeout)
    , m_answered(std::move(answered))
{ }

void Administrator::request(Time now, std::uint64_t serial, const AdminOrder& order)
{
    if (!isValid(order))
        return m_answered(
            serial,
            RequestRejected{why::BadMembers{
                "the address or the id is not valid; an id has 1 to 15 characters, without spaces"}});
    // The leader would act on the order, but this node would never hear of the outcome.
    if (isRemoved() && adminText(order) != adminText(client::RemoveMember{m_replica.raft().id()}))
        return m_answered(serial, RequestRejected{removal()});
    m_asked.push_back({serial, order, now + m_timeout});
}

bool Administrator::isRemoved() const
{
    const Raft& raft = m_replica.raft();
    return isSettled() && !raft.hasForgotten() && !raft.configuration().voters.empty()
        && !raft.configuration().isMember(raft.id());
}

// An order may have waited behind that request.
void Administrator::noteAccepted(Time now, std::uint64_t serial)
{
    for (Asked& asked : m_asked) {
        if (asked.serial > serial)
            asked.deadline = now + m_timeout;
    }
}

void Administrator::abandon()
{
    for (const Asked& asked : std::exchange(m_asked, {}))
        m_answered(asked.serial, RequestRejected{why::NodeStopped{}, RequestRejected::Class::OutcomeUnknown});
}

void Administrator::applied(Time now, Index index, const Entry& entry)
{
    for (Asked& asked : m_asked) {
        if (entry.data == progressText(asked.order))
            asked.deadline = now + m_timeout;
        if (isOwnClient(entry.client) && entry.serial == asked.entrySerial)
            asked.index = index;
        else if (entry.data == completionText(asked.index))
            asked.isCompleted = true;
        else if (auto rejection = rejectionOf(entry.data, asked.index))
            asked.rejection = std::move(rejection);
    }
    if (const auto order = adminOrderOf(entry.data); order && !isDoneWhenApplied(*order))
        enqueue(index, entry, *order);
}

void Administrator::observe(const Observation& observation)
{
    noteRejection(observation);
    const auto* snapshot = std::get_if<SnapshotNoted>(&observation);
    if (snapshot == nullptr || snapshot->what != SnapshotNoted::What::Installed)
        return;
    for (Asked& asked : m_asked)
        asked.mayHaveMissedRefusal = isCancelable(asked.order) && asked.attempts > 0;
}

void Administrator::answer(std::uint64_t serial, const Answer& answer)
{
    if (const auto trim = std::ranges::find(m_asked, serial, &Asked::rangeSerial); trim != m_asked.end()) {
        const auto* rejected = std::get_if<RequestRejected>(&answer);
        if (rejected == nullptr || std::holds_alternative<why::BadRequest>(rejected->reason))
            trim->isIndexChecked = true; // The entry is committed, or gone already.
        else
            trim->rejection = *rejected;
        return;
    }
    const auto asked = std::ranges::find(m_asked, serial, &Asked::entrySerial);
    if (asked == m_asked.end())
        return;
    if (const auto* accepted = std::get_if<RequestAccepted>(&answer))
        asked->index = accepted->lastIndex;
    else
        asked->rejection = std::get<RequestRejected>(answer);
}

std::optional<Time> Administrator::deadline() const
{
    return m_asked.empty() ? std::nullopt
                           : std::optional(std::ranges::min_element(m_asked, {}, &Asked::deadline)->deadline);
}

void Administrator::proceed(Time now)
{
    lead(now);
    const Raft& raft = m_replica.raft();
    for (auto asked = m_asked.begin(); asked != m_asked.end();) {
        if (asked->index
            > m_replica.appliedIndex()) // The entry is committed, and this node is catching up with it.
            asked->deadline = std::max(asked->deadline, m_replica.grewAt() + m_timeout);
        if (const std::optional<Answer> answer = outcome(now, *asked)) {
            m_answered(asked->serial, *answer);
            asked = m_asked.erase(asked);
            continue;
        }
        if (asked->rejection && now - asked->askedAt >= raft.options().electionTimeoutMin) {
            *asked = {asked->serial, asked->order, asked->deadline,
                      asked->attempts - 1}; // that attempt had no effect
        }
        // The former leader's refusal is applied before the first entry of the new term. If a snapshot hides it,
        // asking again could bring back a change that was canceled.
        const bool knowsOutcome = !asked->mayHaveMissedRefusal
            && (asked->attempts == 0 || raft.log().termAt(m_replica.appliedIndex()) == raft.currentTerm());
        if (!asked->rejection && raft.leader() && raft.currentTerm() > asked->term && knowsOutcome
            && !awaitsIndexCheck(now, *asked))
            ask(now, *asked);
        ++asked;
    }
}

bool Administrator::isDoneWhenApplied(const AdminOrder& order)
{
    return std::holds_alternative<Barrier>(order) || std::holds_alternative<Trim>(order);
}

bool Administrator::isCancelable(const AdminOrder& order)
{
    return !isDoneWhenApplied(order) && !std::holds_alternative<CancelChanges>(order);
}

bool Administrator::isSettled() const
{
    const Raft& raft = m_replica.raft();
    return !raft.configuration().isJoint() && raft.configurationIndex() <= raft.commitIndex();
}

bool Administrator::isFulfilled(const AdminOrder& order, const NodeId& formerLeader) const
{
    const Raft& raft = m_replica.raft();
    const Configuration& members = raft.configuration();
    if (const auto* add = std::get_if<client::AddMember>(&order)) {
        return isSettled() && members.isMember(add->id) && members.isVoter(add->id) == add->isVoter
            && !addressConflict(*add, members, m_peers.addresses());
    }
    if (const auto* remove = std::get_if<client::RemoveMember>(&order))
        return isSettled() && !members.isMember(remove->id);
    const auto* transfer = std::get_if<client::TransferLeader>(&order);
    if (transfer == nullptr)
        return false;
    return transfer->to.isEmpty() ? raft.leader().value_or(formerLeader) != formerLeader
                                  : raft.leader() == transfer->to;
}

std::optional<Answer> Administrator::outcome(Time now, const Asked& asked) const
{
    using enum RequestRejected::Class;
    // Once its own entry is applied here, this node's configuration is at least as new as the request. A leader may
    // hand over before it reports that entry as committed; then the new term shows that the leader is new.
    const bool isCurrent = (!asked.index.isZero() && asked.index <= m_replica.appliedIndex())
        || (std::holds_alternative<client::TransferLeader>(asked.order) && asked.attempts > 0
            && m_replica.raft().currentTerm() > asked.term);
    const bool isDone = isDoneWhenApplied(asked.order) ? asked.index <= m_replica.raft().durableIndex()
                                                       : isFulfilled(asked.order, asked.firstLeader);
    if (asked.isCompleted || (isCurrent && isDone))
        return RequestAccepted{{}, m_replica.appliedIndex(), {}};
    if (waitsForRecovery(now, asked))
        return std::nullopt;
    if (asked.rejection && asked.attempts > 1)
        return RequestRejected{asked.rejection->reason, OutcomeUnknown};
    if (asked.rejection || now < asked.deadline)
        return asked.rejection;
    if (asked.attempts == 0)
        return RequestRejected{why::NoLeader{m_timeout}, Refused};
    return RequestRejected{why::TimedOut{m_timeout}, OutcomeUnknown};
}

// A node that has just joined is recovering for a few heartbeats. The user should not have to know that, so a change
// that it blocks is asked for again while there is time.
bool Administrator::waitsForRecovery(Time now, const Asked& asked) const
{
    return asked.rejection && asked.rejection->kind == RequestRejected::Class::Refused
        && std::holds_alternative<why::NotCaughtUp>(asked.rejection->reason)
        && now < asked.deadline - m_timeout / 2;
}

// A trim beyond the end must not become an entry. Its repetitions would lengthen the log until one of them emptied it.
bool Administrator::awaitsIndexCheck(Time now, Asked& asked)
{
    const auto* trim = std::get_if<Trim>(&asked.order);
    if (trim == nullptr || asked.isIndexChecked
        || (asked.rangeSerial == 0 && trim->upTo <= m_replica.appliedIndex()))
        return false;
    if (asked.rangeSerial == 0) {
        asked.rangeSerial = ++m_serial;
        m_replica.submit(now, {{m_client, m_serial, RangeRequest{trim->upTo, trim->upTo}}}, m_host);
    }
    return true;
}

void Administrator::ask(Time now, Asked& asked)
{
    const Raft& raft = m_replica.raft();
    asked.askedAt = now;
    if (asked.attempts++ == 0)
        asked.firstLeader = *raft.leader();
    asked.term = raft.currentTerm();
    asked.entrySerial = m_serial + 1;
    // The entry may be on its way for any time, so the deadline is given on the leader's clock. It is a little early,
    // so that the leader's reason for not beginning arrives before the timeout.
    const Duration margin = std::min(2 * raft.options().heartbeatInterval, m_timeout / 4);
    const std::optional<Time> leaderClock = m_peers.clockOf(*raft.leader());
    append(now, adminText(asked.order),
           leaderClock ? deadlineText({asked.term, *leaderClock + (asked.deadline - margin - now)}) : "");
}

void Administrator::append(Time now, std::string text, const std::string& clientSuffix)
{
    m_replica.submit(now, {{m_client + clientSuffix, ++m_serial, AppendRequest{{std::move(text)}, {}, {}}}},
                     m_host);
}

} // namespace raft
