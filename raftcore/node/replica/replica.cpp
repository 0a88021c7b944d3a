// SPDX-License-Identifier: MIT
#include "raftcore/node/replica/replica.h"

#include <type_traits>
#include <utility>

namespace raft {

Replica::Replica(ReplicaOptions options, const Restored& restored, DrawElectionTimeout draw,
                 std::unique_ptr<StateMachine> machine)
    : m_options(std::move(options)), m_raft(m_options.raft, restored, std::move(draw)), m_machine(std::move(machine)),
      m_committed(m_options.logMode), m_requests(restored.incarnation), m_forwarded(m_raft.currentTerm(), m_options.recentBatches)
{
    m_committed.readNote(m_options.logNote);
}

// ---------------------------------------------------------------- inputs

void Replica::beginInput(Time now, ReplicaHost& host)
{
    m_now = now;
    m_host = &host;
    m_requests.attach(*this);
    m_own.attach(*this);
    m_forwarded.attach(*this);
}

void Replica::start(Time now, ReplicaHost& host)
{
    beginInput(now, host);
    m_raft.start(now, m_effects);
    carryOut();
}

void Replica::receive(Time now, const NodeId& from, Incarnation senderIncarnation, const Message& message,
                      ReplicaHost& host, std::string_view senderDisk)
{
    beginInput(now, host);
    if (isEmbedded() && std::holds_alternative<InstallSnapshot>(message))
        m_replacedLog = m_raft.log();
    const Index lastBefore = m_raft.log().lastIndex();
    std::visit(
        [&](const auto& body) {
            using Body = std::decay_t<decltype(body)>;
            if constexpr (std::is_same_v<Body, AppendEntries> || std::is_same_v<Body, InstallSnapshot>)
                m_own.heardLeader(from, body.round);
            if constexpr (std::is_same_v<Body, Forward>)
                m_forwarded.take({from, std::string(senderDisk)}, senderIncarnation, body);
            else if constexpr (std::is_same_v<Body, ForwardResult>)
                m_own.takeResult(from, body);
            else
                feed(now, Receive{from, body}, host);
            if constexpr (FollowerReply<Body>) {
                if (!body.awaited.empty() && body.term == m_raft.currentTerm())
                    m_forwarded.takeReminder({from, std::string(senderDisk)}, senderIncarnation, body.round, body.awaited);
            } else if constexpr (std::is_same_v<Body, AppendEntries> || std::is_same_v<Body, InstallSnapshot>) {
                m_own.resendUnreminded();
            }
        },
        message);
    m_replacedLog = Log();
    const auto* chunk = std::get_if<InstallSnapshot>(&message);
    if (isEmbedded() && (chunk != nullptr ? chunk->data.length > 0 : m_raft.log().lastIndex() > lastBefore)) {
        m_grewAt = now;
        m_own.noteCatchingUp(chunk != nullptr);
    }
    if (!m_options.gathersForwards)
        m_forwarded.dispatch();
}

void Replica::proposeForwards(Time now, ReplicaHost& host)
{
    beginInput(now, host);
    m_forwarded.dispatch();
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
        m_forwarded.leadsFromStart(m_raft.currentTerm());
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

void Replica::submit(Time now, std::vector<ClientRequest> requests, ReplicaHost& host)
{
    beginInput(now, host);
    m_own.submit(std::move(requests));
}

void Replica::holdAppends(Time now, bool areHeld, ReplicaHost& host)
{
    beginInput(now, host);
    m_requests.holdAppends(areHeld);
}

void Replica::expireRequests(Time now, ReplicaHost& host)
{
    beginInput(now, host);
    m_requests.expire();
    m_own.repeatReads();
}

void Replica::abandonRequests(ReplicaHost& host)
{
    beginInput(m_now, host);
    m_requests.abandon();
}

// ---------------------------------------------------------------- effects

void Replica::feed(Time now, const Input& input, ReplicaHost& host)
{
    beginInput(now, host);
    run(input);
    // Before it lost its disk, this node may have led any term up to the one in which it is readmitted.
    if (m_raft.hasForgotten() && !m_raft.options().has(OldBehavior::UnsafeRecovery))
        m_forwarded.mayHaveLed(m_raft.currentTerm());
    m_forwarded.endTurnsIfDeposed();
    m_own.askNewLeader();
    m_own.inquire();
    // A leader may have been found, lost or replaced: what waits for one is looked at again.
    m_requests.dispatch();
    if (m_raft.role() == Role::Leader && m_own.needsNoOp())
        appendNoOp();
}

void Replica::appendNoOp()
{
    m_raft.demandNoOp(m_now, m_effects);
    carryOut();
}

void Replica::carryOut()
{
    if (m_raft.isStopped())
        return m_host->failed(std::string("an assertion failed in the consensus core: ") + m_raft.brokenInvariant());
    Effects effects = std::exchange(m_effects, {});
    for (Effect& effect : effects) {
        std::visit(
            Overloaded{
                [&](Send& each) { send(std::move(each)); },
                [&](EntryAppended& appended) {
                    m_own.noteAppended(appended);
                    m_host->observe(appended);
                },
                [&](Persist& persist) {
                    if (persist.snapshot)
                        persist.snapshot = m_raft.snapshot(); // restore() may just have amended it
                    m_host->write(std::move(persist));
                },
                [&](Apply& committed) {
                    apply(committed.index, *committed.entry);
                    for (const EntryPtr& entry : committed.following)
                        apply(m_applied.next(), *entry);
                },
                [&](SnapshotNoted& noted) {
                    if (noted.what == SnapshotNoted::What::Taken)
                        m_committed.snapshotTaken(m_raft.log(), m_raft.snapshot());
                    m_host->observe(noted);
                },
                [&](SetTimer& timer) { m_host->setTimer(timer.timer, timer.deadline); },
                [&](ProposalAppended& appended) { m_requests.proposalAppended(appended); },
                [&](ProposalRefused& refused) { m_requests.proposalRefused(refused); },
                [&](MakeSnapshot& make) { m_made = m_host->makeSnapshot(snapshotLater(make)); },
                [&](RestoreSnapshot& restored) { restore(restored); },
                [&](ReadReady& ready) { m_requests.readReady(ready); },
                [&](ReadRefused& refused) { m_requests.readRefused(refused); },
                [&](auto& observation) { m_host->observe(observation); },
            },
            effect);
    }
    if (isEmbedded() && m_committed.brokenInvariant() != nullptr) // A lesson may break a rule on purpose.
        m_host->failed(std::string("an assertion failed in the committed log: ") + m_committed.brokenInvariant());
    m_raft.setBytesBetweenSnapshots(m_committed.bytesBetweenSnapshots());
    m_raft.setTrim(m_committed.appliedTrim(), m_committed.storedTrim());
    effects.clear();
    m_effects = std::move(effects);
}

void Replica::send(Send sent)
{
    std::visit(Overloaded{[&](FollowerReply auto& reply) { reply.awaited = m_own.reminderFor(sent.to, reply.term, reply.round); },
                          [&](AppendEntries& request) { m_forwarded.sentRound(request.round); }, [](auto&) {}},
               sent.message);
    m_host->send(sent.to, toMessage(std::move(sent.message)));
}

void Replica::apply(Index index, const Entry& entry)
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
    m_host->applied(index, entry.term, stateHash(), result.changes, standing != SessionTable::Standing::New);
    // No request waits for the entry that closes a session, and its serial does not belong to that session.
    const bool isOfBatch = entry.type == EntryType::Session ? entry.session.isZero() : entry.type == EntryType::Command && !isAdminEntry(entry);
    if (isOfBatch && standing == SessionTable::Standing::New)
        m_forwarded.recent().add(index, entry, result.text);
    m_requests.applied(index, entry, result.text, standing);
    m_own.noteApplied(index, entry, result.text);
    if (beginsTerm)
        m_own.settleOverwritten();
    if (entry.more == 0)
        m_own.answerLateReads();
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

// ---------------------------------------------------------------- what its parts may use

Time ReplicaPart::now() const { return m_replica->m_now; }
ReplicaHost& ReplicaPart::host() const { return *m_replica->m_host; }
Requests& ReplicaPart::requests() const { return m_replica->m_requests; }
OwnRequests& ReplicaPart::ownRequests() const { return m_replica->m_own; }
ForwardedRequests& ReplicaPart::forwardedRequests() const { return m_replica->m_forwarded; }
const ReplicaOptions& ReplicaPart::options() const { return m_replica->m_options; }
const Raft& ReplicaPart::raft() const { return m_replica->m_raft; }
const StateMachine& ReplicaPart::machine() const { return *m_replica->m_machine; }
const SessionTable& ReplicaPart::sessions() const { return m_replica->m_sessions; }
const CommittedLog& ReplicaPart::committed() const { return m_replica->m_committed; }
Index ReplicaPart::appliedIndex() const { return m_replica->m_applied; }
Term ReplicaPart::appliedTerm() const { return m_replica->m_appliedTerm; }
void ReplicaPart::run(const Input& input) const { m_replica->run(input); }
void ReplicaPart::appendNoOp() const { m_replica->appendNoOp(); }

} // namespace raft
