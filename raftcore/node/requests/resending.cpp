// SPDX-License-Identifier: MIT
// How a forwarded batch gets its answer although packets are lost and leaders fail (docs/reference/protocol.md).
//
// Within a term, the leader recognizes a batch by its number, so a resend is harmless. The follower does not guess when
// one is due. Its replies to AppendEntries carry a *reminder*, which lists the numbers that it still waits for, and the
// leader asks for those that it has never seen. So nothing is resent unless something was lost.
//
// A new leader does not know the numbers, so the batch goes to it only if its log cannot hold the earlier copy. Any log
// that gets the new copy equals that leader's log up to there (§5.3), so no log ever holds both. Either copy may still
// be the one that is committed, and the follower answers from whichever it applies. The earlier copy is *in doubt* until
// the follower has applied an entry of a later term. Only then is a refusal true.
#include "raftcore/node/replica/replica.h"

#include "raftcore/wire/datagram.h"

#include <algorithm>

namespace raft {

namespace {

// In a reminder, this number asks the leader for an entry of its own term. No request has it.
constexpr RequestId asksForNoOp = 0;

} // namespace

// ---------------------------------------------------------------- the same leader, at the follower

// A reply must not overtake the batch that it names, or the leader would ask for a batch that is merely late.
Duration Replica::remindAfter() const
{
    constexpr Duration usualJitter{10'000};
    return std::max(m_raft.options().heartbeatInterval / 2, usualJitter);
}

void Replica::remindLater(Time now, PendingMap::iterator it)
{
    it->second.remindAt = now + remindAfter();
    m_reminders.emplace_back(it->second.remindAt, it->first);
}

// The next batch that was due by `dueBy`, and of which the present leader has shown no trace. It is due again later.
Replica::PendingMap::iterator Replica::nextUnconfirmed(Time now, Time dueBy)
{
    while (!m_reminders.empty() && m_reminders.front().first <= dueBy) {
        const auto [due, id] = m_reminders.front();
        m_reminders.pop_front();
        const auto it = m_pending.find(id);
        if (it == m_pending.end() || it->second.remindAt != due || !isWithPresentLeader(it->second))
            continue;
        remindLater(now, it);
        if (!holdsCopy(it->second))
            return it;
    }
    return m_pending.end();
}

std::vector<RequestId> Replica::reminderFor(const NodeId& to, Term term, std::uint64_t round)
{
    std::vector<RequestId> awaited;
    // The round is 0 in the reply to a request of an earlier term.
    if (m_raft.leader() != to || term != m_raft.currentTerm() || round == 0)
        return awaited;
    m_remindedAt = m_heardAt;
    if (needsNoOp())
        awaited.push_back(asksForNoOp);
    while (awaited.size() < wire::mostNumbers) {
        const auto it = nextUnconfirmed(m_heardAt, m_heardAt);
        if (it == m_pending.end())
            break;
        Pending& pending = it->second;
        awaited.push_back(pending.number);
        pending.remindedIn = pending.remindedIn.value_or(round);
    }
    return awaited;
}

// Several reminders may have been on their way, and only those since the last resend say anything new.
void Replica::resendAsAsked(Time now, PendingMap::iterator it, const ForwardResult& result, ReplicaHost& host)
{
    const Pending& pending = it->second;
    const bool isNews =
        pending.remindedIn && !result.numbers.empty() && result.numbers.front() >= *pending.remindedIn;
    if (isNews && isWithPresentLeader(pending))
        forward(now, it, pending.leader, host);
}

// A follower whose disk hangs may send no reminders.
void Replica::resendUnreminded(Time now, ReplicaHost& host)
{
    if (now - m_remindedAt < repeatAfter())
        return;
    const Time dueBy = now - repeatAfter();
    for (auto it = nextUnconfirmed(now, dueBy); it != m_pending.end(); it = nextUnconfirmed(now, dueBy))
        forward(now, it, it->second.leader, host);
}

// ---------------------------------------------------------------- the same leader, at the leader

void Replica::takeReminder(Time now, const ForwardHistory::Sender& from, Incarnation incarnation,
                           std::uint64_t round, const std::vector<RequestId>& awaited, ReplicaHost& host)
{
    if (m_raft.role() != Role::Leader)
        return;
    for (const RequestId number : awaited) {
        if (number == asksForNoOp) {
            appendNoOp(now, host);
        } else if (m_forwards.isNew(from, incarnation, number)) {
            ForwardResult missing;
            missing.term = m_raft.currentTerm();
            missing.request = number;
            missing.unknown = true; // The batch may still arrive.
            missing.reason = ForwardResult::notReceived;
            missing.numbers = {round};
            host.send(from.node, std::move(missing));
        } else if (const ForwardResult* lost =
                       m_forwards.lostAnswer(from, incarnation, number, round, m_round)) {
            host.send(from.node, *lost);
        }
    }
}

// ---------------------------------------------------------------- the next leader

bool Replica::isWithPresentLeader(const Pending& pending) const
{
    return pending.stage == Stage::Forwarded && pending.term == m_raft.currentTerm();
}

bool Replica::isInDoubt(const Pending& pending) const
{
    return !pending.earlierTerm.isZero() && pending.earlierTerm >= m_appliedTerm;
}

bool Replica::isCopy(const Pending& pending, const Entry& entry)
{
    return pending.followsLeader && entry.term >= pending.firstTerm && entry.client == pending.request.client
        && entry.session.isZero() && entry.acknowledged == pending.entries.back().acknowledged;
}

void Replica::noteCopy(const EntryAppended& appended)
{
    const Entry& entry = *appended.entry;
    const auto [first, last] = m_watched.equal_range(entry.serial);
    for (auto watched = first; watched != last && entry.more == 0; ++watched) {
        Pending& pending = m_pending.at(watched->second);
        if (isCopy(pending, entry)) {
            pending.copyAt = appended.index;
            pending.copyTerm = entry.term;
        }
    }
}

bool Replica::holdsCopy(const Pending& pending) const
{
    return !pending.copyAt.isZero() && m_raft.log().contains(pending.copyAt)
        && m_raft.log().termAt(pending.copyAt) == pending.copyTerm;
}

void Replica::leaveInDoubt(PendingMap::iterator it)
{
    Pending& pending = it->second;
    pending.earlierTerm = pending.term;
    pending.mayBeDone = pending.mayBeDone || pending.isHidden;
    pending.awaitsCertainty = false;
    waitAgain(it);
}

// Without a no-op, this node's log does not show where the new leader's earlier entries end. The batch then gets a
// condition: no value may follow this node's last entry. A second batch would fail it, so only one is sent that way.
bool Replica::mayGuard(const Pending& pending) const
{
    const auto isValue = [this](const ForwardedEntry& entry) { return m_committed.isValue(entry); };
    return !m_raft.rules().isOn(Rule::NoOpAtTermStart) && m_guardedIn != m_raft.currentTerm()
        && !isConditional(pending) && std::ranges::any_of(pending.entries, isValue);
}

// Its log then has all entries of earlier terms that the leader has.
bool Replica::knowsLeadersPast() const
{
    return m_raft.role() == Role::Leader || m_raft.log().lastTerm() == m_raft.currentTerm();
}

// A session remembers only its newest entries. If too many overtook a batch, it could not tell what became of that one.
bool Replica::isTooFarAhead(const Pending& pending) const
{
    if (pending.session.isZero())
        return false;
    const Pending& oldest = m_pending.at(m_inSession.lower_bound({pending.session, 0})->second);
    const bool isInOwnLog = oldest.stage == Stage::Proposed || oldest.stage == Stage::Appended;
    return !isInOwnLog && oldest.entries.back().serial < pending.entries.back().serial
        && pending.entries.back().serial - oldest.entries.front().serial >= SessionTable::window;
}

bool Replica::mayTry(const Pending& pending) const
{
    if ((pending.awaitsCertainty && isInDoubt(pending)) || isTooFarAhead(pending))
        return false;
    if (isRepeatable(pending)) // Its session skips a second copy.
        return true;
    if (pending.mayBeDone) // A snapshot may hold it.
        return false;
    return !isInDoubt(pending) || (!holdsCopy(pending) && (knowsLeadersPast() || mayGuard(pending)));
}

void Replica::guardIfNeeded(Pending& pending)
{
    if (isRepeatable(pending) || !isInDoubt(pending) || knowsLeadersPast())
        return;
    m_guardedIn = m_raft.currentTerm();
    pending.guard = {m_raft.log().lastIndex(), m_raft.log().lastTerm()};
}

// Only a commit in the present term decides a batch of an earlier one (§5.4.2), and under Figure 2 alone there may
// never be one. A batch that is on its way to the leader will bring it about.
bool Replica::needsNoOp() const
{
    if (m_raft.log().lastTerm() == m_raft.currentTerm())
        return false;
    bool isStuck = false;
    for (const auto& [id, pending] : m_pending) {
        if (!pending.followsLeader || !pending.request.mayCauseNoOp)
            continue;
        if (isWithPresentLeader(pending))
            return false;
        const bool isOwnEntry = pending.stage == Stage::Appended && !isRepeatable(pending);
        isStuck = isStuck || isOwnEntry || (pending.stage == Stage::Waiting && isInDoubt(pending));
    }
    return isStuck;
}

void Replica::appendNoOp(Time now, ReplicaHost& host)
{
    m_raft.demandNoOp(now, m_effects);
    carryOut(host);
}

// Terms never fall along a log. So once an entry of a later term is committed, what this node appended as a leader and
// has not applied is gone, even if the new log is still too short to reach its index.
void Replica::refuseOverwritten(ReplicaHost& host)
{
    for (auto it = m_pending.begin(); it != m_pending.end();) {
        const auto each = it++;
        const Pending& pending = each->second;
        if (pending.followsLeader && !isRepeatable(pending) && pending.stage == Stage::Appended
            && pending.term < m_appliedTerm)
            refuse(each, why::Overwritten{m_applied, m_appliedTerm}, host);
    }
}

// The entries of a snapshot are never applied one by one, so this node cannot tell whether a copy is among them.
void Replica::noteHidden(Term snapshotTerm)
{
    for (auto& [id, pending] : m_pending) {
        if (!pending.followsLeader)
            continue;
        if (isInDoubt(pending) && pending.firstTerm <= snapshotTerm)
            pending.mayBeDone = true;
        const bool isTried = pending.stage == Stage::Forwarded || pending.stage == Stage::Appended;
        if (isTried && pending.term <= snapshotTerm)
            pending.isHidden = true;
    }
}

} // namespace raft
