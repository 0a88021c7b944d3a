// SPDX-License-Identifier: MIT
#include "raftcore/node/udpnode.h"

#include "raftcore/network/coin.h"
#include "raftcore/node/keyvaluemachine.h"
#include "raftcore/node/nodeevents.h"
#include "raftcore/storage/memorydisk.h"
#include "raftcore/storage/messages.h"
#include "raftcore/storage/sqlitedisk.h"

#include <QCoreApplication>
#include <QEvent>
#include <QRandomGenerator>

#include <algorithm>
#include <utility>

namespace raft {

namespace {

QEvent::Type requestsEvent()
{
    static const int type = QEvent::registerEventType();
    return static_cast<QEvent::Type>(type);
}

wire::CodecOptions codecOptions(const NodeOptions& options)
{
    wire::CodecOptions codec;
    codec.cluster = options.cluster;
    codec.cookie = options.cookie;
    codec.self = options.id;
    bool isLocal = true;
    for (const auto& [id, address] : options.members)
        isLocal = isLocal && address.host.isLoopback();
    if (!options.key.isEmpty())
        codec.key = options.key;
    codec.maxDatagram = isLocal ? wire::loopbackDatagram : wire::networkDatagram;
    if (options.datagramSize != 0)
        codec.maxDatagram = options.datagramSize;
    return codec;
}

Error withAdvice(Error error)
{
    if (storage::message::advisesEmptyDisk(error))
        error.message += ' ' + QCoreApplication::translate("RaftNode", "Start it with lostFile then, or acknowledged entries can be lost.").toStdString();
    return error;
}

} // namespace

UdpNode::UdpNode(NodeOptions options, std::string client, SharedStatus& status, Answered answered)
    : m_options(std::move(options)), m_client(std::move(client)), m_status(status), m_answered(std::move(answered)),
      m_codec(codecOptions(m_options)), m_port(this), m_timer(this)
{
    m_seed = m_options.seed != 0 ? m_options.seed : QRandomGenerator::system()->generate64();
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, [this] { wake(); });
    m_port.setReceived([this](std::string_view datagram, const QHostAddress& host, quint16 port) {
        take(datagram, host, port);
    });
}

UdpNode::~UdpNode()
{
    if (m_replica)
        stop(why::Shutdown{});
    for (const ClientRequest& request : m_requests)
        answer(request.client, request.serial,
               RequestRejected{why::NodeStopped{}, RequestRejected::Class::Refused});
}

void UdpNode::begin(std::function<void(Result<Ok>)> ready)
{
    const UdpAddress& own = m_options.members.at(m_options.id);
    if (const auto bound = m_port.bind(own.host, own.port); !bound)
        return ready(bound.error());
    m_keepAlive.emplace(m_port, m_options.heartbeatInterval);
    if (m_options.file.isEmpty()) {
        m_disk = std::make_unique<storage::MemoryDisk>();
    } else {
        storage::SqliteFileOptions file;
        file.path = m_options.file;
        file.node = m_options.id;
        file.clusterId = m_options.cluster;
        file.rejoining = m_options.lostFile || m_options.joins;
        file.notes = Roster::firstNotes(founders());
        file.compactsInSlices = file.marksOpen = true;
        m_disk = std::make_unique<storage::SqliteDisk>(std::move(file));
    }
    m_disk->setHandlers({[this](WriteToken token) {
                             m_recorder.record(trace::WriteDurable{token});
                             if (isAlive())
                                 m_replica->durable(wakeUp(), token, *this);
                             settle();
                         },
                         [this](WriteToken, const std::string& error) { diskFailed(error); }});
    m_disk->openLater([this, ready = std::move(ready)](Result<storage::Contents> contents) {
        if (!contents)
            return ready(withAdvice(contents.error()));
        start(std::move(contents.value()));
        ready(m_failure ? Result<Ok>(Error{*m_failure}) : Result<Ok>(Ok{}));
    });
}

std::vector<NodeId> UdpNode::founders() const
{
    std::vector<NodeId> founders;
    for (const auto& [id, address] : m_options.members) {
        if (!m_options.joins)
            founders.push_back(id);
    }
    return founders;
}

void UdpNode::start(storage::Contents contents)
{
    // A joiner may have the name of an earlier member, whose vote a node with an old configuration would still count.
    // So it recovers, like a node that lost its file.
    Restored& restored = contents.restored;
    const bool isNewJoiner = m_options.joins && restored.log.lastIndex().isZero();
    restored.hasForgotten = restored.hasForgotten || isNewJoiner || (m_options.lostFile && contents.isNew);
    if (contents.isNew && contents.notes.empty()) // a disk in memory
        contents.notes = Roster::firstNotes(founders());
    auto roster = Roster::open(contents.notes, restored, founders(), m_options.id, contents.diskId);
    if (!roster) {
        m_failure = roster.error().message;
        return;
    }
    m_roster = std::move(*roster);
    m_diskId = contents.diskId;
    m_incarnation = contents.restored.incarnation;
    ReplicaOptions options;
    options.requestTimeout = m_options.requestTimeout;
    options.maxSessions = std::max<std::uint64_t>(m_options.maxSessions, 1);
    options.maxResultBytes = wire::resultBudget(m_codec.options());
    options.maxBatchBytes = NodeOptions::maxBatchBytes;
    options.hasUniqueSerials = true; // each start has a client name of its own
    RaftOptions& raft = options.raft;
    raft.id = m_options.id;
    raft.bootstrap = Configuration::ofVoters(m_roster->founders());
    raft.electionTimeoutMin = m_options.electionTimeoutMin;
    raft.electionTimeoutMax = m_options.electionTimeoutMax;
    raft.heartbeatInterval = m_options.heartbeatInterval;
    raft.maxAppendBytes = wire::appendBudget(m_codec.options());
    raft.maxChunkBytes = wire::chunkBudget(m_codec.options());
    raft.snapshotEntries = m_options.snapshotEntries;
    raft.snapshotBytes = m_options.snapshotBytes;
    raft.keptEntries = m_options.keptEntries;
    raft.encodedSize = &wire::encodedSize;
    raft.mayAbstain = true; // an embedded cluster changes its members only by joint consensus
    raft.stopsWhenBroken = true;
    raft.finishesRecoveryFirst = false; // a program may replace a member the moment it dies
    if (!m_options.recordings.isEmpty()) {
        if (const auto started = m_recorder.start(m_options, raft, contents.restored, m_diskId, *makeMachine()); !started) {
            m_failure = started.error().message;
            return;
        }
        m_packets = QRandomGenerator::system()->generate64() >> 16U; // tells this start's packets from another's
    }
    // A new disk begins to count anew, and an answer to the node that had the one before may still be on its way: the
    // numbers of requests, which are all that it names, depend on the disk too.
    contents.restored.incarnation = Incarnation(m_incarnation.value() + crc32(m_diskId));
    std::unique_ptr<AddressBook> machine = makeMachine();
    m_book = machine.get();
    m_replica.emplace(std::move(options), std::move(contents.restored), draw(m_incarnation), std::move(machine));
    m_administrator.emplace(*m_replica, static_cast<ReplicaHost&>(*this), m_client, m_options.requestTimeout,
                            [this]() -> const Addresses& { return addresses(); },
                            [this](std::uint64_t serial, const Answer& outcome) { answer(m_client, serial, outcome); });
    m_replica->start(now(), *this);
    m_addressesChanged = true; // the snapshot is restored only now
    handleRequests();
    settle();
}

std::unique_ptr<AddressBook> UdpNode::makeMachine() const
{
    return std::make_unique<AddressBook>(m_options.stateMachine ? m_options.stateMachine() : std::make_unique<KeyValueMachine>());
}

void UdpNode::stop(Why why)
{
    m_keepAlive->clear();
    if (m_snapshotThread.joinable())
        m_snapshotThread.join();
    m_replica->abandonRequests(*this);
    m_administrator->abandon();
    m_administrator.reset();
    m_replica.reset();
    publishStatus();
    m_subscriptions.endAll(why::NodeStopped{});
    m_recorder.stop(std::move(why));
}

void UdpNode::settle()
{
    if (!isAlive())
        return;
    const Time time = wakeUp();
    m_administrator->proceed(time);
    publishStatus();
    serveLinks(time);
    m_recorder.flush();
    arm(m_subscriptions.deliver(m_replica->raft().log(), m_replica->appliedIndex()));
    m_keepAlive->setBusy(false);
}

void UdpNode::publishStatus()
{
    const std::lock_guard lock(m_status.mutex);
    NodeStatus& status = m_status.value;
    if (!isAlive()) {
        status = {};
        return;
    }
    const Raft& raft = m_replica->raft();
    status.isRunning = true;
    status.isRecovering = raft.hasForgotten();
    status.role = raft.role();
    status.term = raft.currentTerm();
    status.leader = raft.leader();
    status.commitIndex = raft.commitIndex();
    status.firstIndex = raft.log().firstIndex();
    status.lastIndex = raft.log().lastIndex();
    status.lastTerm = raft.log().lastTerm();
    const Addresses& known = addresses();
    if (!std::exchange(m_membersChanged, false))
        return;
    status.members.clear();
    for (const NodeId& id : raft.configuration().members())
        status.members[id] = {known.contains(id) ? known.at(id) : UdpAddress(), raft.configuration().isVoter(id)};
}

const Addresses& UdpNode::addresses()
{
    if (std::exchange(m_addressesChanged, false)) {
        m_addresses = m_book->latest(m_replica->raft().log(), m_replica->appliedIndex());
        m_addresses.insert(m_options.members.begin(), m_options.members.end());
        m_addresses.insert(m_strangers.begin(), m_strangers.end());
        m_membersChanged = true;
    }
    return m_addresses;
}

DrawElectionTimeout UdpNode::draw(Incarnation incarnation) const
{
    const std::uint64_t key = coinKey(m_options.id) ^ (incarnation.value() * 0x9e3779b97f4a7c15U);
    return [seed = m_seed, key](std::uint64_t n, Duration min, Duration max) {
        const auto span = static_cast<std::uint64_t>((max - min).count()) + 1;
        const std::uint64_t coin = drawCoin(seed, CoinStream::ElectionTimeout, key, n);
        return min + Duration(static_cast<std::int64_t>(coinBelow(coin, span)));
    };
}

// ---------------------------------------------------------------- time

// Late time is given away: a process that was stopped or suspended goes on where it was, so that it does not take
// its own absence for the leader's.
Time UdpNode::now()
{
    using std::chrono::duration_cast;
    const auto read = [this] { return duration_cast<Time>(std::chrono::steady_clock::now() - m_epoch); };
    const Time time = read();
    if (const Time expected = std::max(m_armed.value_or(time), m_latest); time > expected + patience) {
        m_epoch += time - expected;
        m_lostTime = true;
        return m_latest = read();
    }
    return m_latest = time;
}

// The time of an input. A lease rests on a clock that never stood still (dissertation §6.4.1).
Time UdpNode::wakeUp()
{
    m_keepAlive->setBusy(true); // until settle()
    const Time time = now();
    if (std::exchange(m_lostTime, false) && m_replica)
        m_replica->loseLease(time, *this);
    return time;
}

void UdpNode::arm(bool atOnce)
{
    const Time time = now();
    std::optional<Time> next = atOnce ? time : m_requestDeadline;
    const auto consider = [&next](std::optional<Time> deadline) {
        if (deadline && (!next || *deadline < *next))
            next = deadline;
    };
    std::ranges::for_each(m_deadlines, consider);
    consider(m_administrator->deadline());
    consider(m_disksDue);
    for (const auto& [peer, link] : m_links)
        consider(link.sender.deadline());
    const bool wakesInTime = m_timer.isActive() && m_armed && next && *m_armed <= *next;
    m_armed = next;
    if (wakesInTime) // waking early once is cheaper than restarting the timer for every message
        return;
    const auto wait = std::chrono::ceil<std::chrono::milliseconds>(std::max(*next - time, Time::zero()));
    m_timer.start(wait);
}

void UdpNode::wake()
{
    // If this thread was held up, what it has waited for may be in the socket by now.
    const auto isDue = [this](Timer timer) { return m_deadlines[static_cast<std::size_t>(timer)].value_or(Time::max()) <= now(); };
    if (isDue(Timer::Election) || (isDue(Timer::Quorum) && now() - m_takenAt > m_options.heartbeatInterval))
        m_port.drain();
    const Time time = wakeUp();
    if (isAlive() && m_requestDeadline && *m_requestDeadline <= time) {
        m_requestDeadline.reset();
        m_recorder.record(trace::TimerFired{Timer::Request});
        m_replica->expireRequests(time, *this);
    }
    for (const Timer timer : {Timer::Election, Timer::Heartbeat, Timer::Quorum, Timer::Transfer}) {
        auto& deadline = m_deadlines[static_cast<std::size_t>(timer)];
        if (!isAlive() || !deadline || *deadline > time)
            continue;
        deadline.reset();
        m_recorder.record(trace::TimerFired{timer});
        m_replica->expire(time, timer, *this);
    }
    settle();
}

// ---------------------------------------------------------------- inputs

void UdpNode::administer(std::uint64_t serial, const client::AdminRequest& request)
{
    if (!isAlive())
        return m_answered(serial, RequestRejected{why::NodeDown{}});
    m_administrator->request(wakeUp(), serial, request);
    settle();
}

void UdpNode::subscribe(std::uint64_t id, Index from, Subscriptions::Receiver receiver)
{
    if (!isAlive())
        return receiver(RequestRejected{why::NodeDown{}});
    m_subscriptions.add(id, from, std::move(receiver));
    settle();
}

void UdpNode::takeSnapshot()
{
    m_owesSnapshot = m_isMakingSnapshot; // that one may lack the newest entries
    if (isAlive())
        m_replica->takeSnapshot(wakeUp(), *this);
    settle();
}

void UdpNode::forceRecovery()
{
    m_recorder.record(trace::AdminGiven{"force-recovery", {}, {}, false, {}});
    if (isAlive())
        m_replica->forceRecovery(wakeUp(), *this);
    settle();
}

void UdpNode::request(ClientRequest request)
{
    if (m_recorder.isOn())
        m_recorder.requested(request);
    m_requests.push_back(std::move(request));
    if (m_requests.size() == 1)
        QCoreApplication::postEvent(this, new QEvent(requestsEvent()), Qt::LowEventPriority);
}

bool UdpNode::event(QEvent* event)
{
    if (event->type() != requestsEvent())
        return QObject::event(event);
    handleRequests();
    return true;
}

void UdpNode::handleRequests()
{
    if (m_requests.empty())
        return;
    const std::vector<ClientRequest> requests = std::exchange(m_requests, {});
    if (isAlive()) {
        m_replica->submit(wakeUp(), requests, *this);
        return settle();
    }
    for (const ClientRequest& request : requests)
        answer(request.client, request.serial, RequestRejected{why::NodeDown{}, RequestRejected::Class::Refused});
}

// After a failed write nobody knows what the disk holds: the node stops and does not try again.
void UdpNode::diskFailed(const std::string& error)
{
    if (!m_replica)
        return;
    stop(why::DiskFailed{error});
    m_deadlines = {};
    m_requestDeadline.reset();
    m_timer.stop();
    if (m_options.failed)
        m_options.failed(error);
}

// ---------------------------------------------------------------- what the replica asks for

void UdpNode::write(Persist persist)
{
    m_recorder.record(writeEvent(persist));
    m_recorder.flush();
    m_disk->write(std::move(persist));
}

void UdpNode::setTimer(Timer timer, std::optional<Time> deadline)
{
    m_deadlines[static_cast<std::size_t>(timer)] = deadline;
    if (m_recorder.isOn())
        m_recorder.record(trace::TimerSet{timer, deadline ? std::optional(*deadline - now() + m_recorder.now()) : std::nullopt});
}

void UdpNode::setRequestDeadline(Time deadline) { m_requestDeadline = deadline; }

void UdpNode::observe(const Observation& observation)
{
    const auto* appended = std::get_if<EntryAppended>(&observation);
    if ((appended != nullptr && isAdminEntry(*appended->entry)) || std::holds_alternative<LogTruncated>(observation))
        m_addressesChanged = true;
    m_membersChanged = m_membersChanged || std::holds_alternative<ConfigurationTaken>(observation);
    const auto* role = std::get_if<RoleChanged>(&observation);
    if (std::holds_alternative<TermChanged>(observation) || (role != nullptr && role->from == Role::Leader))
        m_keepAlive->clear();
    m_administrator->observe(observation);
    if (m_recorder.isOn())
        m_recorder.observe(observation, now());
    if (m_options.observer)
        m_options.observer(observation);
}

void UdpNode::applied(Index index, Term term, std::uint64_t hash, const std::vector<StateChange>& changes, bool duplicate)
{
    if (m_recorder.isOn())
        m_recorder.record(appliedEvent(index, term, hash, changes, duplicate));
    if (const Log& log = m_replica->raft().log(); log.contains(index) && isAdminEntry(*log.at(index)))
        m_administrator->applied(index, *log.at(index));
}

// The replica hears of a snapshot only when its data is on the disk, so that no write of entries waits for it.
SnapshotPtr UdpNode::makeSnapshot(std::function<SnapshotPtr()> make)
{
    m_isMakingSnapshot = true;
    m_snapshotThread = std::thread([this, make = std::move(make)]() mutable {
        const SnapshotPtr snapshot = std::exchange(make, nullptr)();
        QMetaObject::invokeMethod(
            this, [this, snapshot] { m_disk->stage(snapshot, [this, snapshot] { snapshotStaged(snapshot); }); }, Qt::QueuedConnection);
    });
    return nullptr;
}

void UdpNode::snapshotStaged(SnapshotPtr snapshot)
{
    if (!isAlive())
        return;
    m_snapshotThread.join();
    m_isMakingSnapshot = false;
    m_replica->snapshotMade(wakeUp(), std::move(snapshot), *this);
    if (m_owesSnapshot)
        takeSnapshot();
    settle();
}

// From within the replica, which must not go away meanwhile.
void UdpNode::failed(const std::string& error)
{
    m_failure = error; // the replica must not be called again
    QMetaObject::invokeMethod(
        this, [this, error] { diskFailed(error); }, Qt::QueuedConnection);
}

void UdpNode::answer(const std::string& client, std::uint64_t serial, const Answer& answer)
{
    if (m_administrator && client == m_administrator->client())
        return m_administrator->answer(serial, answer);
    m_recorder.answered(serial, answer);
    publishStatus(); // whoever has the answer must find a status that is at least as new
    m_answered(serial, answer);
}

} // namespace raft
