// SPDX-License-Identifier: MIT
#include "raftcore/node/replica/replica.h"

#include <type_traits>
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

} // namespace

Replica::Replica(ReplicaOptions options, const Restored& restored, DrawElectionTimeout draw,
                 std::unique_ptr<StateMachine> machine)
    : m_options(std::move(options)), m_raft(m_options.raft, restored, std::move(draw)), m_termAtStart(m_raft.currentTerm()),
      m_machine(std::move(machine)), m_lastRequest(numbersBefore(restored.incarnation)), m_committed(m_options.logMode)
{
    m_committed.readNote(m_options.logNote);
}

Replica::Replica(const Replica& other)
    : m_options(other.m_options), m_raft(other.m_raft), m_termAtStart(other.m_termAtStart), m_machine(other.m_machine->clone()),
      m_sessions(other.m_sessions), m_applied(other.m_applied), m_lastRequest(other.m_lastRequest), m_pending(other.m_pending), m_waiting(other.m_waiting),
      m_awaited(other.m_awaited), m_inSession(other.m_inSession), m_watched(other.m_watched), m_lateReads(other.m_lateReads),
      m_numbers(other.m_numbers), m_repeatable(other.m_repeatable),
      m_leader(other.m_leader), m_leaderTerm(other.m_leaderTerm), m_heardFrom(other.m_heardFrom), m_heardAt(other.m_heardAt), m_armed(other.m_armed), m_forwards(other.m_forwards),
      m_committed(other.m_committed), m_holdsAppends(other.m_holdsAppends), m_assumedTerm(other.m_assumedTerm),
      m_appliedTerm(other.m_appliedTerm), m_reminders(other.m_reminders),
      m_remindedAt(other.m_remindedAt), m_guardedIn(other.m_guardedIn), m_round(other.m_round)
{
}

Replica& Replica::operator=(const Replica& other)
{
    if (this != &other)
        *this = Replica(other);
    return *this;
}

// ---------------------------------------------------------------- inputs

void Replica::start(Time now, ReplicaHost& host)
{
    m_raft.start(now, m_effects);
    carryOut(host);
}

void Replica::receive(Time now, const NodeId& from, Incarnation senderIncarnation, const Message& message,
                      ReplicaHost& host, std::string_view senderDisk)
{
    if (isEmbedded() && std::holds_alternative<InstallSnapshot>(message))
        m_replacedLog = m_raft.log();
    std::visit(
        [&](const auto& body) {
            using Body = std::decay_t<decltype(body)>;
            if constexpr (std::is_same_v<Body, AppendEntries> || std::is_same_v<Body, InstallSnapshot>) {
                m_heardFrom = from;
                m_heardAt = now;
            }
            if constexpr (std::is_same_v<Body, Forward>)
                takeForward(now, {from, std::string(senderDisk)}, senderIncarnation, body, host);
            else if constexpr (std::is_same_v<Body, ForwardResult>)
                takeForwardResult(now, from, body, host);
            else
                feed(now, Receive{from, body}, host);
            if constexpr (FollowerReply<Body>) {
                if (!body.awaited.empty() && body.term == m_raft.currentTerm())
                    takeReminder(now, {from, std::string(senderDisk)}, senderIncarnation, body.round, body.awaited, host);
            } else if constexpr (std::is_same_v<Body, AppendEntries> || std::is_same_v<Body, InstallSnapshot>) {
                resendUnreminded(now, host);
            }
        },
        message);
    m_replacedLog = Log();
}

void Replica::expire(Time now, Timer timer, ReplicaHost& host) { feed(now, TimerExpired{timer}, host); }
void Replica::durable(Time now, WriteToken token, ReplicaHost& host) { feed(now, WriteFinished{token}, host); }
void Replica::setRule(Time now, Rule rule, bool on, ReplicaHost& host) { feed(now, SwitchRule{rule, on}, host); }

void Replica::transfer(Time now, const NodeId& to, ReplicaHost& host) { feed(now, TransferLeadership{to}, host); }
void Replica::abortTransfer(Time now, ReplicaHost& host) { feed(now, AbortTransfer{}, host); }
void Replica::changeMembers(Time now, const ChangeMembers& change, ReplicaHost& host) { feed(now, change, host); }
void Replica::abortChange(Time now, ReplicaHost& host) { feed(now, AbortChange{}, host); }
void Replica::takeSnapshot(Time now, ReplicaHost& host) { feed(now, TakeSnapshot{}, host); }
void Replica::forgetLeader(Time now, ReplicaHost& host) { feed(now, ForgetLeader{}, host); }
void Replica::tune(Time now, const RaftTuning& tuning, ReplicaHost& host) { feed(now, Tune{tuning}, host); }
void Replica::loseLease(Time now, ReplicaHost& host) { feed(now, LoseLease{}, host); }

void Replica::assumeLeadership(Time now, const std::map<NodeId, Index>& nextIndex, ReplicaHost& host)
{
    m_raft.assumeLeadership(now, nextIndex, m_effects);
    if (m_raft.role() == Role::Leader)
        m_assumedTerm = m_raft.currentTerm();
    feed(now, LoseLease{}, host); // carries out the effects
}

void Replica::forceRecovery(Time now, ReplicaHost& host)
{
    m_raft.forceRecovery(now, m_effects);
    feed(now, LoseLease{}, host); // carries out the effects; a lease must not outlive a forced recovery
}

void Replica::beginRecovery(Time now, ReplicaHost& host)
{
    m_raft.beginRecovery(now, m_effects);
    feed(now, LoseLease{}, host); // carries out the effects
}

void Replica::discardLog(Time now, const NodeId& source, ReplicaHost& host)
{
    m_raft.discardLog(now, source, m_effects);
    feed(now, LoseLease{}, host); // carries out the effects
}

void Replica::takeFounders(Time now, const Configuration& founders, ReplicaHost& host)
{
    m_raft.takeFounders(now, founders, m_effects);
    feed(now, LoseLease{}, host); // carries out the effects
}

void Replica::snapshotMade(Time now, SnapshotPtr snapshot, ReplicaHost& host) { feed(now, SnapshotMade{std::move(snapshot)}, host); }

// ---------------------------------------------------------------- effects

void Replica::feed(Time now, const Input& input, ReplicaHost& host)
{
    run(now, input, host);
    // Before it lost its disk, this node may have led any term up to the one in which it is readmitted.
    if (m_raft.hasForgotten() && !m_raft.options().has(OldBehavior::UnsafeRecovery))
        m_termAtStart = m_raft.currentTerm();
    if (!m_pending.empty())
        askNewLeader();
    // A leader may have been found, lost or replaced: what waits for one is looked at again.
    if (!m_waiting.empty())
        dispatch(now, host);
    if (m_raft.role() == Role::Leader && needsNoOp())
        appendNoOp(now, host);
}

void Replica::carryOut(ReplicaHost& host)
{
    if (m_raft.isStopped())
        return host.failed(std::string("an assertion failed in the consensus core: ") + m_raft.brokenInvariant());
    Effects effects = std::exchange(m_effects, {});
    for (Effect& effect : effects) {
        std::visit(
            Overloaded{
                [&](Send& each) { send(std::move(each), host); },
                [&](EntryAppended& appended) {
                    noteCopy(appended);
                    host.observe(appended);
                },
                [&](Persist& persist) {
                    if (persist.snapshot)
                        persist.snapshot = m_raft.snapshot(); // restore() may just have amended it
                    host.write(std::move(persist));
                },
                [&](Apply& committed) {
                    apply(committed.index, *committed.entry, host);
                    for (const EntryPtr& entry : committed.following)
                        apply(m_applied.next(), *entry, host);
                },
                [&](SnapshotNoted& noted) {
                    if (noted.what == SnapshotNoted::What::Taken)
                        m_committed.snapshotTaken(m_raft.log(), m_raft.snapshot());
                    host.observe(noted);
                },
                [&](SetTimer& timer) { host.setTimer(timer.timer, timer.deadline); },
                [&](ProposalAppended& appended) { proposalAppended(appended); },
                [&](ProposalRefused& refused) { proposalRefused(refused, host); },
                [&](MakeSnapshot& make) { makeSnapshot(make, host); },
                [&](RestoreSnapshot& restored) { restore(restored, host); },
                [&](ReadReady& ready) { readReady(ready, host); },
                [&](ReadRefused& refused) { readRefused(refused, host); },
                [&](auto& observation) { host.observe(observation); },
            },
            effect);
    }
    if (isEmbedded() && m_committed.brokenInvariant() != nullptr) // A lesson may break a rule on purpose.
        host.failed(std::string("an assertion failed in the committed log: ") + m_committed.brokenInvariant());
    m_raft.setBytesBetweenSnapshots(m_committed.bytesBetweenSnapshots());
    effects.clear();
    m_effects = std::move(effects);
}

void Replica::send(Send sent, ReplicaHost& host)
{
    std::visit(Overloaded{[&](FollowerReply auto& reply) { reply.awaited = reminderFor(sent.to, reply.term, reply.round); },
                          [&](AppendEntries& request) { m_round = request.round; }, [](auto&) {}},
               sent.message);
    host.send(sent.to, toMessage(std::move(sent.message)));
}

void Replica::apply(Index index, const Entry& entry, ReplicaHost& host)
{
    m_applied = index;
    const bool beginsTerm = std::exchange(m_appliedTerm, entry.term) < entry.term;
    ApplyResult result;
    auto standing = SessionTable::Standing::New;
    if (entry.type == EntryType::Command && entry.session.isZero())
        result = m_committed.execute(m_raft.log(), index, entry, *m_machine);
    else if (entry.type == EntryType::Command)
        result = applyInSession(index, entry, standing);
    else if (entry.type == EntryType::Session)
        result.text = m_sessions.apply(index, entry);
    host.applied(index, entry.term, stateHash(), result.changes, standing != SessionTable::Standing::New);
    settle(index, entry.term, result.text, host);
    if (!m_inSession.empty() && entry.type == EntryType::Command && !entry.session.isZero())
        settleSession(entry.term, entry, standing, host);
    if (!m_watched.empty())
        noteOwnResult(index, entry, result.text, host);
    if (beginsTerm)
        refuseOverwritten(host);
    if (entry.more == 0)
        answerLateReads(host);
}

// Dissertation §6.3: a command that was carried out before is answered with what was said then.
ApplyResult Replica::applyInSession(Index index, const Entry& entry, SessionTable::Standing& standing)
{
    standing = m_sessions.meet(index, entry);
    if (standing == SessionTable::Standing::Repeated && !m_raft.rules().isOn(Rule::Sessions))
        standing = SessionTable::Standing::New;
    if (standing != SessionTable::Standing::New) {
        m_committed.skip(index);
        return {};
    }
    ApplyResult result = m_committed.execute(m_raft.log(), index, entry, *m_machine);
    m_sessions.keep(index, entry, result.text);
    return result;
}

// ---------------------------------------------------------------- who waits for an entry

void Replica::proposalAppended(const ProposalAppended& appended)
{
    const auto it = m_pending.find(appended.request);
    if (it == m_pending.end())
        return;
    Pending& pending = it->second;
    pending.stage = Stage::Appended;
    pending.first = appended.first;
    pending.last = appended.last;
    pending.term = appended.term;
    if (pending.firstTerm.isZero())
        pending.firstTerm = appended.term;
    pending.awaits = appended.first;
    m_awaited.emplace(appended.first, appended.request);
}

// The entry at `index` is committed: whoever waits for it learns whether it is the one he asked for. A batch is
// never split, so the first entry decides for all; the answer comes when the last one is applied.
void Replica::settle(Index index, Term term, const std::string& result, ReplicaHost& host)
{
    while (!m_awaited.empty() && m_awaited.begin()->first <= index) {
        const RequestId id = m_awaited.begin()->second;
        m_awaited.erase(m_awaited.begin());
        const auto it = m_pending.find(id);
        if (it == m_pending.end() || it->second.stage != Stage::Appended || it->second.awaits != index)
            continue; // given up meanwhile, or asked again
        Pending& pending = it->second;
        if (pending.term != term) {
            if (isRepeatable(pending))
                waitAgain(it);
            else
                refuse(it, why::Overwritten{index, term}, host);
            continue;
        }
        if (!pending.session.isZero())
            continue; // the session's table answers
        if (index != pending.first)
            pending.result += '\n';
        pending.result += result;
        if (index < pending.last) {
            pending.awaits = index.next();
            m_awaited.emplace(pending.awaits, id);
            continue;
        }
        RequestAccepted accepted;
        accepted.lastIndex = pending.last;
        accepted.result = std::move(pending.result);
        if (!pending.origin && m_raft.log().contains(pending.first)) // else a snapshot stands in its place already
            accepted.entries = m_raft.log().slice(pending.first, pending.last);
        accept(it, std::move(accepted), host);
    }
}

// A command of a session was applied: whoever asked for it, and in whichever try, the table knows what it was told.
void Replica::settleSession(Term term, const Entry& entry, SessionTable::Standing standing, ReplicaHost& host)
{
    const auto [first, last] = m_inSession.equal_range({entry.session, entry.serial});
    std::vector<RequestId> ids;
    for (auto it = first; it != last; ++it)
        ids.push_back(it->second);
    for (const RequestId id : ids) {
        if (const auto it = m_pending.find(id); it != m_pending.end())
            answerFromTable(it, standing, term, host);
    }
}

void Replica::answerFromTable(PendingMap::iterator it, SessionTable::Standing standing, Term term, ReplicaHost& host)
{
    switch (standing) {
    case SessionTable::Standing::New:
    case SessionTable::Standing::Repeated:
        return acceptFromTable(it, term, host);
    case SessionTable::Standing::Outdated: {
        // The table cannot tell a reply that the client has acknowledged from one that newer replies have pushed out.
        const char* const cause = m_raft.options().has(OldBehavior::ForwardsOnce)
            ? "the client has acknowledged the answer to serial "
            : "the session no longer keeps the reply to serial ";
        return reject(it, why::BadRequest{cause + std::to_string(it->second.entries.back().serial)},
                      RequestRejected::Class::OutcomeUnknown, host);
    }
    case SessionTable::Standing::Unknown:
        return refuse(it, why::SessionUnknown{it->second.session}, host);
    }
}

// For a batch of a session that will not be applied here again.
bool Replica::acceptIfDone(PendingMap::iterator it, ReplicaHost& host)
{
    const Pending& pending = it->second;
    const bool isDone = !pending.session.isZero() && m_raft.rules().isOn(Rule::Sessions)
        && m_sessions.replyTo(pending.session, pending.entries.back().serial) != nullptr;
    if (isDone)
        acceptFromTable(it, m_raft.log().baseTerm(), host);
    return isDone;
}

// How many of the batch's serials stand for other values in the log. An entry that the node no longer has cannot tell.
std::size_t Replica::countOtherValues(const Pending& pending) const
{
    std::vector<Index> indexes; // of the first execution of each entry; 0 if the session no longer knows it
    for (const ForwardedEntry& entry : pending.entries) {
        const SessionTable::Reply* reply = m_sessions.replyTo(entry.session, entry.serial);
        indexes.push_back(reply != nullptr ? reply->index : Index());
    }
    std::size_t count = 0;
    for (std::size_t first = 0, end = 0; first < indexes.size(); first = end) { // One walk serves a run of consecutive indexes.
        for (end = first + 1; end < indexes.size() && !indexes[first].isZero() && indexes[end] == indexes[end - 1].next();)
            ++end;
        m_committed.forEach(m_raft.log(), indexes[first], indexes[end - 1], [&](const LogArchive::Item& item) {
            count += item.value != pending.entries[first + distance(indexes[first], item.index)].data ? 1U : 0U;
            return true;
        });
    }
    return count;
}

void Replica::acceptFromTable(PendingMap::iterator it, Term term, ReplicaHost& host)
{
    Pending& pending = it->second;
    if (const std::size_t others = isEmbedded() ? countOtherValues(pending) : 0; others > 0) {
        return reject(it, why::BadRequest{"the session has used serial " + std::to_string(pending.entries.front().serial) + " for another batch"},
                      others == pending.entries.size() ? RequestRejected::Class::Refused : RequestRejected::Class::OutcomeUnknown, host);
    }
    RequestAccepted accepted;
    if (const SessionTable::Reply* last = m_sessions.replyTo(pending.session, pending.entries.back().serial))
        term = termOfApplied(last->index, host);
    auto more = static_cast<std::uint32_t>(pending.entries.size());
    for (const ForwardedEntry& entry : pending.entries) {
        const bool isFirst = more == pending.entries.size();
        if (!isFirst)
            accepted.result += '\n';
        if (const SessionTable::Reply* reply = m_sessions.replyTo(entry.session, entry.serial)) {
            accepted.result += reply->text;
            accepted.lastIndex = reply->index;
        }
        if (!pending.origin) {
            accepted.entries.push_back(std::make_shared<const Entry>(
                Entry{term, entry.type, entry.client, entry.serial,
                      more - 1, entry.session, entry.acknowledged, entry.data}));
        }
        --more;
    }
    accept(it, std::move(accepted), host);
}

Term Replica::termOfApplied(Index index, ReplicaHost& host) const
{
    const std::optional<Term> term = m_committed.termAt(m_raft.log(), index);
    return term ? *term : host.termOfDiscarded(index);
}

// ---------------------------------------------------------------- reads that the leader has confirmed

void Replica::readReady(const ReadReady& ready, ReplicaHost& host)
{
    const auto it = m_pending.find(ready.request);
    if (it == m_pending.end())
        return;
    if (std::holds_alternative<RangeRequest>(it->second.request.body))
        return answerRange(it, host);
    if (isThroughLog(it->second)) {
        it->second.isConfirmed = true;
        if (!refuseIfCertain(it, host))
            waitAgain(it);
        return;
    }
    if (m_committed.mode() == CommittedLog::Mode::Plain)
        return waitAgain(it); // The node has learned that meanwhile, and dispatch() refuses the query.
    RequestAccepted accepted;
    accepted.lastIndex = m_applied;
    accepted.result = m_machine->query(std::get<ReadRequest>(it->second.request.body).query);
    accepted.mode = ready.mode;
    accept(it, std::move(accepted), host);
}

void Replica::readRefused(const ReadRefused& refused, ReplicaHost& host)
{
    const auto it = m_pending.find(refused.request);
    if (it == m_pending.end())
        return;
    const bool isElsewhere = std::holds_alternative<why::NotLeader>(refused.why)
        || std::holds_alternative<why::LeaderChanged>(refused.why);
    if (isElsewhere && !it->second.origin)
        waitAgain(it); // another leader may be found in time
    else
        refuse(it, refused.why, host);
}

} // namespace raft
