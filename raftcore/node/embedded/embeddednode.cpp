// SPDX-License-Identifier: MIT
#include "raftcore/node/embedded/embeddednode.h"

#include "raftcore/consensus/assertions.h"
#include "raftcore/network/coin.h"
#include "raftcore/node/embedded/exceptions.h"
#include "raftcore/node/operations/newcluster.h"

#include <algorithm>
#include <utility>

namespace raft {

namespace {

// A node that is woken later than this was stopped or suspended. A busy machine is quicker.
constexpr Duration maxLateness{100'000};
// A cluster that can elect a leader rarely needs more attempts than this.
constexpr int electionsBeforeForcing = 4;
// No message of this size can hold more than wire::mostEntries, because an encoded entry has more than 32 bytes.
constexpr std::size_t bulkBytes = 32 * wire::mostEntries;

DrawElectionTimeout drawFrom(std::uint64_t seed, const NodeId& node, Incarnation incarnation)
{
    const std::uint64_t key = coinKey(node) ^ (incarnation.value() * 0x9e3779b97f4a7c15U);
    return [seed, key](std::uint64_t n, Duration min, Duration max) {
        const auto span = static_cast<std::uint64_t>((max - min).count()) + 1;
        const std::uint64_t coin = drawCoin(seed, CoinStream::ElectionTimeout, key, n);
        return min + Duration(static_cast<std::int64_t>(coinBelow(coin, span)));
    };
}

} // namespace

EmbeddedNode::EmbeddedNode(NodeOptions options, Randomness randomness, NodeIo& io, SharedStatus& status)
    : m_options(std::move(options))
    , m_randomness(std::move(randomness))
    , m_io(io)
    , m_status(status)
    , m_log(m_options.id, m_options.log)
    , m_keepAlive(m_options, status, m_log)
    , m_subscriptions(m_log)
{ }

// ---------------------------------------------------------------- starting and stopping

std::vector<NodeId> EmbeddedNode::founders() const
{
    std::vector<NodeId> founders;
    for (const auto& [id, address] : m_options.members) {
        if (!m_options.joins)
            founders.push_back(id);
    }
    return founders;
}

std::string EmbeddedNode::firstNotes() const
{
    return Roster::firstNotes(founders());
}

ReplicaOptions EmbeddedNode::replicaOptions(const std::vector<NodeId>& founders) const
{
    const wire::CodecOptions codec = codecOptionsOf(m_options);
    ReplicaOptions options;
    options.requestTimeout = m_options.requestTimeout;
    options.maxSessions = std::max<std::uint64_t>(m_options.maxSessions, 1);
    options.maxResultBytes = wire::resultBudget(codec);
    options.maxBatchBytes = NodeOptions::maxBatchBytes;
    options.hasUniqueSerials = true;    // each start has a client name of its own
    options.waitsForFirstCommit = true; // which gives the cluster its identity
    options.logMode = m_options.stateMachine ? CommittedLog::Mode::OwnMachine : CommittedLog::Mode::Store;
    options.maxProposedBytes = options.raft.maxUncommittedBytes / 2; // Raft counts them encoded.
    options.gathersForwards = true;
    options.recentBatches = 2 * options.maxRequests;
    options.maxLogBytes = m_options.maxLogBytes;
    RaftOptions& raft = options.raft;
    raft.appliesInBulk = true;
    raft.id = m_options.id;
    raft.bootstrap = Configuration::ofVoters(founders);
    raft.electionTimeoutMin = m_options.electionTimeoutMin;
    raft.electionTimeoutMax = m_options.electionTimeoutMax;
    raft.heartbeatInterval = m_options.heartbeatInterval;
    raft.maxAppendBytes = wire::appendBudget(codec);
    raft.maxChunkBytes = wire::chunkBudget(codec);
    raft.snapshotEntries = m_options.snapshotEntries;
    raft.snapshotBytes = m_options.snapshotBytes;
    raft.keptEntries = m_options.keptEntries;
    raft.encodedSize = &wire::encodedSize;
    raft.mayAbstain = true; // an embedded cluster changes its members only by joint consensus
    raft.stopsWhenBroken = true;
    raft.finishesRecoveryFirst = false; // a program may replace a member the moment it dies
    raft.waitsForSlowNewcomers = true;
    raft.maxBulkBytes = bulkBytes;
    raft.maxInflightBytes = 8 * bulkBytes; // or what the link holds
    raft.maxInflightMessages =
        options.maxRequests; // Only bytes count, but each reply walks the list of messages.
    return options;
}

// The state machine is made here, and gets the committed entries.
Result<Ok> EmbeddedNode::start(storage::Contents contents)
{
    Result<Ok> begun = Ok{};
    if (const auto thrown = exceptionOf([&] { begun = begin(std::move(contents)); }))
        failed(OperatorLog::threw(*thrown));
    if (m_failure && m_replica && !m_isStopped)
        stop(why::DiskFailed{*m_failure});
    return m_failure ? Error{*m_failure} : begun;
}

Result<Ok> EmbeddedNode::begin(storage::Contents contents)
{
    // A joiner may have the name of an earlier member, whose vote a node with an old configuration would still count.
    // So it recovers, like a node that lost its file.
    Restored& restored = contents.restored;
    const bool isNewJoiner = m_options.joins && restored.log.lastIndex().isZero();
    restored.hasForgotten = restored.hasForgotten || isNewJoiner || m_options.restoredFile
        || (m_options.lostFile && contents.isNew);
    if (contents.isNew && contents.notes.empty()) // a disk in memory
        contents.notes = firstNotes();
    auto roster = Roster::open(contents.notes, restored, founders(), m_options.id, contents.diskId);
    if (!roster)
        return roster.error();
    if (auto conflict = MachineChoice::conflictWith(m_options, *roster, restored.snapshot))
        return Error{std::move(*conflict)};
    const std::vector alone{m_options.id};
    const std::optional<Configuration> newest = newestConfiguration(restored.snapshot, restored.log);
    if (founders() == alone && !m_options.lostFile && newest && newest->members() != alone)
        return Error{OperatorLog::couldFoundAgain()};
    // A log that has the entry has all before it too (§5.3), so the node can serve them without a leader.
    if (const wire::LogPoint noted = roster->history().committed();
        restored.log.termAt(noted.index) == noted.term)
        restored.commitIndex = noted.index;
    m_isFounding = roster->identity().empty() && !holdsData(restored.log);
    ReplicaOptions options = replicaOptions(roster->founders());
    options.logNote = roster->logNote();
    if (!m_options.recordings.isEmpty()) {
        AddressBook scratch(m_options.stateMachine);
        if (auto started = m_recorder.start(m_options, options.raft, restored, contents.diskId, scratch);
            !started)
            return started;
    }
    // A new or restored disk repeats start counts, and an answer to the earlier start may still be on its way. The
    // numbers of requests, which are all that it names, therefore depend on more than the count.
    m_diskId = contents.diskId;
    m_incarnation = restored.incarnation;
    restored.incarnation = Incarnation(m_incarnation.value() + crc32(m_randomness.client));
    m_written = {WriteToken(), restored.currentTerm, restored.votedFor, restored.log.lastIndex()};
    m_wasRecovering = restored.hasForgotten;
    auto machine = std::make_unique<AddressBook>(
        [this] { return m_options.stateMachine ? m_options.stateMachine() : m_io.makeStore(); });
    const AddressBook& book = *machine;
    ReplicaHost& host = *this;
    const std::uint64_t timeoutSeed = m_options.seed != 0 ? m_options.seed : m_randomness.seed;
    m_replica.emplace(std::move(options), restored, drawFrom(timeoutSeed, m_options.id, m_incarnation),
                      std::move(machine));
    m_peers.emplace(
        Peers::Parts{m_options, m_io, *m_replica, host, book, m_keepAlive, m_recorder, m_log, m_failure},
        std::move(*roster), m_incarnation, m_randomness.seed);
    m_administrator.emplace(*m_replica, host, *m_peers, m_randomness.client, m_options.requestTimeout,
                            [this](std::uint64_t serial, const Answer& outcome) {
                                answer(m_randomness.client, serial, outcome);
                            });
    m_health.emplace(m_options, *m_replica, host, *m_peers, m_log);
    m_choice.emplace(m_options, *m_replica, host, *m_peers, m_log);
    m_replica->setSnapshotCheck([this](const NodeId& sender, const SnapshotPtr& snapshot) {
        return m_choice->acceptsSnapshot(m_now, sender, snapshot);
    });
    m_replica->setLinkWindow([this](const NodeId& peer) { return m_peers->windowTo(peer); });
    followIdentity();
    m_lostTime = m_io.clock(); // The node's time begins now, however long the file took to open.
    m_replica->start(readClock(), *this);
    if (m_failure)
        return Error{*m_failure};
    m_peers->logChanged(); // the snapshot is restored only now
    reportOptions(contents.isNew);
    handle([] { });
    return Ok{};
}

void EmbeddedNode::reportOptions(bool isFileNew)
{
    if (m_options.restoredFile)
        m_log.restoredFileTaken();
    else if (m_options.lostFile && !isFileNew && !m_replica->raft().hasForgotten())
        m_log.lostFileIgnored();
}

void EmbeddedNode::shutDown()
{
    if (!isAlive())
        return;
    m_peers->storeCommit();
    stop(why::Shutdown{});
}

void EmbeddedNode::stop(Why why)
{
    m_isStopped = true;
    m_keepAlive.clear();
    m_keepAlive.endInput();
    m_replica->abandonRequests(*this);
    m_administrator->abandon();
    publishStatus(false);
    m_subscriptions.endAll(why::NodeStopped{});
    m_recorder.stop(std::move(why));
    reviewShutDown();
}

// ---------------------------------------------------------------- around each input

template <class Input>
void EmbeddedNode::handle(const Input& input)
{
    if (!m_replica || m_isStopped)
        return;
    readClock();
    if (!std::exchange(m_owesSettling, false))
        m_inputBeganAt = m_now + m_lostTime;
    m_keepAlive.beginInput(m_inputBeganAt);
    const std::optional<std::string> thrown = exceptionOf([&] {
        // A lease rests on a clock that never stood still (dissertation §6.4.1).
        if (std::exchange(m_hasLostTime, false) && isAlive())
            m_replica->loseLease(m_now, *this);
        if (isAlive())
            input();
        if (isAlive() && !m_owesSettling)
            settle();
    });
    if (thrown)
        failed(OperatorLog::threw(*thrown));
    if (isAlive())
        return;
    // After a failed write or assertion, or an exception, the state of the node is unknown. It stops and does not try again.
    stop(why::DiskFailed{*m_failure});
    if (m_options.failed)
        m_options.failed(*m_failure);
    else
        m_log.stopped(*m_failure);
}

void EmbeddedNode::settle()
{
    followIdentity();
    m_choice->review(readClock());
    if (!isAlive())
        return;
    m_replica->proposeForwards(m_now, *this);
    m_administrator->proceed(m_now);
    tendLog();
    if (m_forcing)
        pursueForcedRecovery();
    m_health->review(m_now, m_now + m_lostTime - m_inputBeganAt);
    m_peers->serve(m_now);
    publishStatus(true);
    m_recorder.flush();
    reportChanges();
    arm(m_subscriptions.deliver(m_replica->committed(), m_replica->raft().log(), m_replica->appliedIndex(),
                                m_peers->roster().wasRestored() ? m_peers->identity() : std::string_view()));
    if (m_administrator->isRemoved())
        m_subscriptions.endAll(Administrator::removal(), m_replica->appliedIndex());
    if (m_keepAlive.endInput())
        publishStatus(true);
    reviewShutDown();
}

void EmbeddedNode::followIdentity()
{
    if (m_peers->roster().isPlainByDefault())
        m_replica->becomePlain();
    m_replica->setNoOpData(m_peers->identity().empty()
                               ? Roster::proposal(m_randomness.identity, m_replica->raft().log())
                               : m_randomness.tag);
}

// A store becomes a plain log by an entry, so all members change at the same index, whatever their options. False if
// the cluster cannot change now. The node then serves as it is, so that the operator can remove the obstacle.
bool EmbeddedNode::pursuePlainLog()
{
    const Raft& raft = m_replica->raft();
    if (m_replica->machine().hash() != 0) {
        m_log.plainLogAwaitsEmptyStore(m_now, [this] { return m_replica->machine().contents().front().key; });
        return false;
    }
    // One member with a wrong option must not stop a cluster that has a state machine.
    const bool isAgreed = m_choice->hasMajority();
    if (const std::optional<NodeId> odd = isAgreed ? std::nullopt : m_choice->oddMember(m_now)) {
        m_log.plainLogAwaitsMachine(m_now, *odd);
        return false;
    }
    if (m_now >= m_nextPlainLogRequest && raft.leader()
        && raft.log().termAt(raft.commitIndex()) == raft.currentTerm() && isAgreed) {
        m_nextPlainLogRequest = m_now + m_options.electionTimeoutMax; // This one may get lost.
        m_administrator->append(m_now, std::string(CommittedLog::plainLogOrder),
                                std::string(CommittedLog::agreedMark));
    }
    return true;
}

void EmbeddedNode::tendLog()
{
    const CommittedLog& log = m_replica->committed();
    m_replica->holdAppends(
        m_now, m_options.plainLog && log.mode() != CommittedLog::Mode::Plain && pursuePlainLog(), *this);
    if (std::exchange(m_notedTrim, log.trimmed()) != log.trimmed())
        m_peers->noteLog();
    if (!m_isMakingSnapshot && log.owesFirstSnapshot())
        m_replica->takeSnapshot(m_now, *this);
    eraseTrimmed();
    if (m_dueSnapshot && isAlive() && m_choice->allowsSnapshots())
        beginSnapshot();
    if (const auto lost = m_replica->takeLoss())
        m_log.entriesLacking(m_replica->raft().leader().value_or(NodeId()), lost->first, lost->last);
    // Until a node has applied the older entries, one of them may still make it a plain log.
    const Raft& raft = m_replica->raft();
    const bool isStore = log.mode() == CommittedLog::Mode::Store && !m_options.plainLog
        && !raft.hasForgotten() && !m_replica->appliedIndex().isZero()
        && raft.log().termAt(m_replica->appliedIndex()) == raft.currentTerm();
    if (isStore && (!std::exchange(m_hasReportedStore, true) || log.keptBytes() >= m_options.maxLogBytes / 2))
        m_log.storeKeepsEntries(m_now, log.keptBytes(), m_options.maxLogBytes);
}

void EmbeddedNode::reportChanges()
{
    const Raft& raft = m_replica->raft();
    if (!m_peers->identity().empty() && std::exchange(m_isFounding, false) && !raft.hasForgotten())
        m_log.founded(m_peers->identity(), m_options.file);
    if (m_wasRecovering && !raft.hasForgotten())
        m_log.recovered();
    m_wasRecovering = raft.hasForgotten();
    // A node that is catching up passes through the configurations before its own. Only a removal must be committed:
    // after a restart, the node may get its removal before it learns that its membership was committed.
    const bool isMember = raft.configuration().isMember(m_options.id);
    if (!raft.hasForgotten() && (isMember || raft.configurationIndex() <= raft.commitIndex())) {
        if (std::exchange(m_wasMember, isMember) && !isMember)
            m_log.removed();
    }
    if (raft.leader() == m_leader && (!m_leader || raft.currentTerm() == m_leaderTerm))
        return;
    m_leader = raft.leader();
    m_leaderTerm = raft.currentTerm();
    if (m_options.leaderChanged)
        m_options.leaderChanged(m_leader, m_leaderTerm);
}

// ---------------------------------------------------------------- time

// Late time is given away: a process that was stopped or suspended goes on where it was, so that it does not take
// its own absence for the leader's.
Time EmbeddedNode::readClock()
{
    const Time time = m_io.clock() - m_lostTime;
    RAFT_ASSERT(time >= m_now);
    const Time expected = std::max(m_armed.value_or(time), m_now);
    if (time <= expected + maxLateness)
        return m_now = time;
    m_lostTime += time - expected;
    m_hasLostTime = true;
    return m_now = expected;
}

void EmbeddedNode::setDeadline(Timer timer, std::optional<Time> deadline)
{
    m_deadlines.at(static_cast<std::size_t>(timer)) = deadline;
}

bool EmbeddedNode::isDue(Timer timer, Time time) const
{
    return m_deadlines.at(static_cast<std::size_t>(timer)).value_or(Time::max()) <= time;
}

void EmbeddedNode::arm(bool atOnce)
{
    Time next =
        atOnce ? m_now : std::min(m_peers->deadline(), m_administrator->deadline().value_or(Time::max()));
    for (const std::optional<Time>& deadline : m_deadlines)
        next = std::min(next, deadline.value_or(next));
    if (const std::optional<Time> transmitAt = m_peers->transmitAt())
        next = std::min(next, *transmitAt - m_lostTime);
    if (m_forcing) // No timer runs in a node that recovers.
        next = std::min(next, m_now + m_options.heartbeatInterval);
    m_armed = next;
    m_io.wakeAt(next + m_lostTime);
}

void EmbeddedNode::wake()
{
    if (!isAlive())
        return;
    // If this thread was held up, what it has waited for may be in the socket by now.
    const Time time = readClock();
    if (isDue(Timer::Election, time)
        || (isDue(Timer::Quorum, time) && time - m_receivedAt > m_options.heartbeatInterval))
        m_io.receiveWaiting();
    handle([this] {
        for (const Timer timer :
             {Timer::Request, Timer::Election, Timer::Heartbeat, Timer::Quorum, Timer::Transfer}) {
            if (!isAlive() || !isDue(timer, m_now))
                continue;
            setDeadline(timer, std::nullopt);
            m_recorder.record(trace::TimerFired{timer});
            if (timer == Timer::Request)
                m_replica->expireRequests(m_now, *this);
            else
                m_replica->expire(m_now, timer, *this);
        }
    });
}

// ---------------------------------------------------------------- inputs from the world

void EmbeddedNode::receive(std::string_view datagram, const UdpAddress& from)
{
    handle([&] {
        const bool isRoutine = m_peers->receive(m_receivedAt = m_now, datagram, from);
        m_owesSettling = isRoutine && m_io.clock() - m_inputBeganAt < Peers::maxGathering;
    });
}

void EmbeddedNode::receivedAll()
{
    if (m_owesSettling)
        handle([] { });
}

void EmbeddedNode::durable(WriteToken token)
{
    handle([&] {
        RAFT_ASSERT(token <= m_written.token);
        m_recorder.record(trace::WriteDurable{token});
        m_health->diskAnswered();
        m_replica->durable(m_now, token, *this);
    });
}

void EmbeddedNode::notesStored()
{
    handle([this] {
        m_health->diskAnswered();
        m_peers->notesStored();
    });
}

void EmbeddedNode::snapshotStaged(SnapshotPtr snapshot)
{
    handle([&] {
        RAFT_ASSERT(m_isMakingSnapshot);
        m_isMakingSnapshot = false;
        m_replica->snapshotMade(m_now, std::move(snapshot), *this);
        // If the next one has begun already, it has the entries that were asked for.
        if (isAlive() && std::exchange(m_owesSnapshot, false))
            m_replica->takeSnapshot(m_now, *this);
    });
}

void EmbeddedNode::fail(const std::string& error, bool areFilesLost)
{
    handle([&] {
        m_hasLostFiles = areFilesLost;
        failed(areFilesLost ? OperatorLog::withRescue(error) : error);
    });
}

// ---------------------------------------------------------------- inputs from the user

void EmbeddedNode::submit(std::vector<ClientRequest> requests)
{
    // One large step would keep the disks and the followers idle until its end, and the answers would come back as one again.
    constexpr std::ptrdiff_t perStep = 64;
    for (auto first = requests.begin(); first != requests.end();) {
        const auto end = std::ranges::next(first, perStep, requests.end());
        std::vector<ClientRequest> some(std::make_move_iterator(first), std::make_move_iterator(end));
        first = end;
        std::ranges::transform(some, std::back_inserter(m_submitting), &ClientRequest::serial);
        handle([&] {
            for (std::size_t k = 0; m_recorder.isOn() && k < some.size(); ++k) {
                limitNumbers(some[k]);
                m_recorder.requested(some[k]);
            }
            m_replica->submit(m_now, std::move(some), *this);
        });
        // A node that stops answers all that it has taken.
        for (std::size_t k = 0; !isAlive() && k < m_submitting.size(); ++k)
            m_io.answer(m_submitting[k], RequestRejected{why::NodeDown{}});
        m_submitting.clear();
    }
}

void EmbeddedNode::administer(std::uint64_t serial, const AdminOrder& order)
{
    if (!isAlive())
        return m_io.answer(serial, RequestRejected{why::NodeDown{}});
    m_administrator->request(readClock(), serial, order);
    handle([] { });
}

void EmbeddedNode::subscribe(std::uint64_t id, Index from, std::shared_ptr<Feed> feed)
{
    if (!isAlive())
        return feed->end(why::NodeDown{});
    m_subscriptions.add(id, from, std::move(feed));
    handle([] { });
}

void EmbeddedNode::unsubscribe(std::uint64_t id)
{
    handle([&] { m_subscriptions.end(id, why::Aborted{}); });
}

void EmbeddedNode::takeSnapshot()
{
    handle([this] {
        m_owesSnapshot = m_isMakingSnapshot; // that one may lack the newest entries
        m_replica->takeSnapshot(m_now, *this);
    });
}

void EmbeddedNode::forceRecovery()
{
    handle([this] {
        if (m_replica->raft().configuration().voters.empty())
            return m_log.cannotForce();
        if (!m_forcing)
            m_forcing = Forcing{.since = m_now, .isRepeated = m_peers->noteForcing(m_now)};
    });
}

// A new epoch shuts out every member with a better log, so it begins only if the cluster cannot do without. That is
// the case when a majority has been running for some elections, has found no leader, and has no newer log.
// Nobody may have meant a request that is left over in a start script, so that one gives up no voter's log unseen.
void EmbeddedNode::pursueForcedRecovery()
{
    using enum Forcing::State;
    const Raft& raft = m_replica->raft();
    // No leader speaks to a node that was removed, so it cannot tell a healthy cluster from one that has stopped.
    if (!raft.configuration().isMember(m_options.id)) {
        m_forcing.reset();
        return m_log.forcingByNonMember();
    }
    const std::optional<NodeId> newer = m_peers->newerMember(m_now);
    Forcing::State state = m_peers->canBeElected(m_now) ? IsNeeded : LacksMajority;
    if (m_peers->hasLeader(m_now, m_options.electionTimeoutMax))
        state = HasLeader;
    else if (newer)
        state = HasNewerMember;
    else if (m_forcing->isRepeated && !m_peers->hearsAllVoters(m_now))
        state = LacksVoter;
    if (state != m_forcing->state || m_peers->epoch() != m_forcing->epoch)
        m_forcing = {state, m_now, m_peers->epoch(), m_forcing->isRepeated};
    // Members with equal logs take turns, in case all of them were told to force.
    const int elections = electionsBeforeForcing + (state == IsNeeded ? m_peers->equalLogsBefore(m_now) : 0);
    if (m_now < m_forcing->since + elections * m_options.electionTimeoutMax)
        return;
    if (state == LacksMajority)
        return m_log.forcingWaits(m_now, m_peers->unfitMembers(m_now));
    if (state == LacksVoter)
        return m_log.forcingRepeated(m_now);
    m_forcing.reset();
    if (state == HasLeader)
        return m_log.forcingIgnored();
    if (newer) // If the request waited, it would strike while the operator restarts that member.
        return m_log.forcingRefused(*newer);
    m_log.forced(raft.log().lastTerm(), raft.log().lastIndex());
    m_wasRecovering = false; // It has not caught up.
    m_recorder.record(trace::AdminGiven{"force-recovery", {}, {}, false, {}});
    m_peers->beginEpoch(m_now);
    m_replica->forceRecovery(m_now, *this);
}

} // namespace raft
