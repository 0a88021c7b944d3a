// SPDX-License-Identifier: MIT
#include "raftcore/node/raftnode.h"

#include "raftcore/node/operations/newcluster.h"
#include "raftcore/node/embedded/readerthreads.h"
#include "raftcore/node/embedded/udpnode.h"
#include "raftcore/node/embedded/userkey.h"
#include "raftcore/storage/backup.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QRandomGenerator>
#include <QThread>

#include <atomic>
#include <future>
#include <mutex>
#include <unordered_map>

namespace raft {

namespace {

Error fault(const char* text) { return Error{QCoreApplication::translate("RaftNode", text).toStdString()}; }

Result<Ok> check(const NodeOptions& options)
{
    if (options.id.isEmpty() || !options.members.contains(options.id))
        return fault(QT_TRANSLATE_NOOP("RaftNode", "The node's own id must be among the members."));
    if (options.file.isEmpty())
        return fault(QT_TRANSLATE_NOOP("RaftNode", "The option file is required: it names the node's database. With \":memory:\", "
                                                   "the node has no database, and loses all entries when it stops."));
    if (!wire::isName(options.cluster))
        return fault(QT_TRANSLATE_NOOP("RaftNode", "The cluster name must have 1 to 40 printable characters and no spaces."));
    if (options.cookie >= Term::limit)
        return fault(QT_TRANSLATE_NOOP("RaftNode", "The cookie must be below 2^53."));
    const bool areTimeoutsFair = options.electionTimeoutMin > Duration::zero() &&
        options.electionTimeoutMax >= options.electionTimeoutMin && options.heartbeatInterval > Duration::zero() &&
        options.heartbeatInterval < options.electionTimeoutMin && options.requestTimeout > Duration::zero();
    if (!areTimeoutsFair)
        return fault(QT_TRANSLATE_NOOP("RaftNode", "The timeouts must satisfy: heartbeat interval < minimum "
                                                   "election timeout <= maximum election timeout."));
    if (options.maxStall < Duration::zero())
        return fault(QT_TRANSLATE_NOOP("RaftNode", "maxStall must not be negative."));
    if (options.plainLog && options.stateMachine)
        return fault(QT_TRANSLATE_NOOP("RaftNode", "A plain log has no state machine. Set plainLog or stateMachine, but not both."));
    if (options.maxLogBytes == 0 || options.maxLogBytes > NodeOptions::largestLogBytes)
        return fault(QT_TRANSLATE_NOOP("RaftNode", "maxLogBytes must be between 1 byte and 512 MiB."));
    if (options.datagramSize != 0 && (options.datagramSize < wire::smallestDatagramLimit || options.datagramSize > wire::largestUdpPayload))
        return fault(QT_TRANSLATE_NOOP("RaftNode", "The datagram size must be between 1,024 and 65,507 bytes."));
    const UdpAddress& own = options.members.at(options.id);
    Addresses addresses = options.movedMembers;
    addresses.insert(options.members.begin(), options.members.end());
    for (const auto& [id, address] : addresses) {
        if (!id.isValid()) {
            return Error{QCoreApplication::translate("RaftNode", "The id that begins with %1 is not valid. An id has 1 to 15 printable ASCII "
                                                                 "characters, without spaces, quotation marks or backslashes.")
                             .arg(QString::fromStdString(wire::printable(id.view()))).toStdString()};
        }
        if (address.host.isNull()) {
            return Error{QCoreApplication::translate("RaftNode", "%1 has no IP address. Use UdpAddress::resolve() for a host name.")
                             .arg(QString::fromStdString(id.toString())).toStdString()};
        }
        if (!canReach(own.host, address.host)) {
            return Error{QCoreApplication::translate("RaftNode", "%1 cannot reach %2. Give all members IPv4 addresses, or all IPv6 addresses.")
                             .arg(own.toString(), address.toString()).toStdString()};
        }
        if (!address.host.isLoopback() && options.key.isEmpty())
            return fault(QT_TRANSLATE_NOOP("RaftNode", "A key is required unless all addresses are loopback addresses."));
        for (const auto& [other, otherAddress] : addresses) {
            if (id != other && address.port != 0 && address.isSame(otherAddress.host, otherAddress.port))
                return fault(QT_TRANSLATE_NOOP("RaftNode", "Two members have the same address."));
        }
    }
    return Ok{};
}

std::size_t bytesOf(const NodeChannel::Body& body)
{
    std::size_t bytes = 0;
    if (const auto* append = std::get_if<AppendRequest>(&body)) {
        for (const std::string& entry : append->entries)
            bytes += entry.size();
    } else if (const auto* read = std::get_if<ReadRequest>(&body)) {
        bytes = read->query.size();
    }
    return bytes;
}

NodeChannel::Prepare onlyFinishing(NodeChannel::Done done)
{
    return [done = std::make_shared<NodeChannel::Done>(std::move(done))](const Answer& answer) -> NodeChannel::Finish {
        return [done, &answer] { (*done)(answer); };
    };
}

} // namespace

class NodeChannel::Impl {
public:
    NodeId id;
    UdpAddress address;
    std::string client;
    QString file;
    QThread thread;
    QObject context; // lives on the thread
    std::unique_ptr<UdpNode> node;
    SharedStatus status;
    std::atomic<quint64> posted = 0, subscribed = 0;
    ReaderThreads readers{[this] { onNode([this](EmbeddedNode& logic) { logic.runCallbacks([this] { readers.finish(); }); }); }};

    std::mutex mutex;
    std::uint64_t nextSerial = 1;                // under mutex
    struct Waiting {
        Done done;
        std::size_t bytes = 0;
        std::shared_ptr<const Prepare> prepare; // of a range
    };
    std::unordered_map<std::uint64_t, Waiting> waiting; // under mutex
    std::size_t waitingBytes = 0;                    // under mutex
    std::vector<ClientRequest> inbox;                // under mutex
    bool isClosing = false;                          // under mutex; `node` is there until it is set

    std::vector<ClientRequest> takeInbox()
    {
        const std::lock_guard lock(mutex);
        return std::exchange(inbox, {});
    }

    template <class Work>
    void onNode(Work work)
    {
        QMetaObject::invokeMethod(
            &context,
            [this, work = std::move(work)]() mutable {
                if (node)
                    work(node->logic());
            },
            Qt::QueuedConnection);
    }

    // The first of `serials` new serials, under which `done` now waits. 0: too much is waiting, and `done` was told.
    std::uint64_t admit(std::size_t serials, std::size_t bytes, Done& done, std::shared_ptr<const Prepare> prepare = {})
    {
        std::unique_lock lock(mutex);
        if (waiting.size() < mostWaiting && waitingBytes + bytes <= maxWaitingBytes) {
            waiting.emplace(nextSerial, Waiting{std::move(done), bytes, std::move(prepare)});
            waitingBytes += bytes;
            return std::exchange(nextSerial, nextSerial + serials);
        }
        Why reason = why::Overloaded{waitingBytes, maxWaitingBytes, bytes};
        if (bytes > NodeOptions::maxBatchBytes)
            reason = why::TooLarge{bytes, NodeOptions::maxBatchBytes};
        else if (waiting.size() >= mostWaiting)
            reason = why::TooManyWaiting{mostWaiting, mostWaiting};
        lock.unlock();
        done(RequestRejected{std::move(reason), RequestRejected::Class::Refused});
        return 0;
    }

    // One event carries all requests that arrive before the node gets to them.
    void enqueue(std::uint64_t serial, Body body)
    {
        const std::lock_guard lock(mutex);
        inbox.push_back({client, serial, std::move(body)});
        if (inbox.size() == 1 && !isClosing)
            node->announceRequests();
    }

    Waiting take(std::uint64_t serial)
    {
        const std::lock_guard lock(mutex);
        auto taken = waiting.extract(serial);
        if (!taken)
            return {};
        waitingBytes -= taken.mapped().bytes;
        return std::move(taken.mapped());
    }

    void answered(std::uint64_t serial, const Answer& answer)
    {
        if (const Waiting request = take(serial); request.done)
            request.done(answer);
    }

    // The range counts as waiting until a thread is free for it.
    void rangeAnswered(std::uint64_t serial, std::function<Answer()> read)
    {
        std::unique_lock lock(mutex);
        std::shared_ptr<const Prepare> prepare = waiting.at(serial).prepare;
        lock.unlock();
        auto takeAndRead = [this, serial, read = std::move(read)] {
            take(serial);
            return read();
        };
        readers.answer(std::move(takeAndRead), std::move(prepare));
    }
};

NodeChannel::NodeChannel(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}

NodeChannel::~NodeChannel()
{
    {
        const std::lock_guard lock(m_impl->mutex);
        m_impl->isClosing = true;
    }
    QMetaObject::invokeMethod(
        &m_impl->context,
        [this] {
            m_impl->node.reset();
            m_impl->readers.drain();
            m_impl->thread.quit();
        },
        Qt::QueuedConnection);
    m_impl->thread.wait();
    // What was asked too late to be carried over.
    for (auto& [serial, request] : m_impl->waiting)
        request.done(RequestRejected{why::NodeStopped{}, RequestRejected::Class::Refused});
}

// A pointer to `context` could dangle at any moment in another thread. Qt ends a connection under a lock of its own.
std::shared_ptr<void> NodeChannel::callWhenReleased(QObject* context, std::function<void()> call)
{
    auto trigger = std::make_shared<QObject>();
    trigger->moveToThread(nullptr); // Any thread may then destroy it.
    if (context != nullptr)
        connect(trigger.get(), &QObject::destroyed, context, std::move(call), Qt::QueuedConnection);
    return trigger;
}

NodeId NodeChannel::node() const { return m_impl->id; }
UdpAddress NodeChannel::address() const { return m_impl->address; }

void NodeChannel::request(Body body, Done done)
{
    if (const auto* range = std::get_if<RangeRequest>(&body))
        return read(*range, onlyFinishing(std::move(done)));
    const auto* append = std::get_if<AppendRequest>(&body);
    if (const std::uint64_t serial = m_impl->admit(append != nullptr ? std::max<std::size_t>(append->entries.size(), 1) : 1, bytesOf(body), done))
        m_impl->enqueue(serial, std::move(body));
}

void NodeChannel::read(RangeRequest range, Prepare prepare)
{
    auto shared = std::make_shared<const Prepare>(std::move(prepare));
    Done rejected = [shared](const Answer& answer) { ReaderThreads::answerAtOnce(answer, *shared); };
    if (const std::uint64_t serial = m_impl->admit(1, 0, rejected, std::move(shared)))
        m_impl->enqueue(serial, range);
}

void NodeChannel::administer(client::AdminRequest request, Done done)
{
    if (const std::uint64_t serial = m_impl->admit(1, 0, done))
        m_impl->onNode([serial, order = toAdminOrder(request)](EmbeddedNode& node) { node.administer(serial, order); });
}

void NodeChannel::cancelChanges(Done done)
{
    if (const std::uint64_t serial = m_impl->admit(1, 0, done))
        m_impl->onNode([serial](EmbeddedNode& node) { node.administer(serial, CancelChanges{}); });
}

void NodeChannel::trim(Index upTo, Done done)
{
    if (const std::uint64_t serial = m_impl->admit(1, 0, done))
        m_impl->onNode([serial, upTo](EmbeddedNode& node) { node.administer(serial, Trim{upTo}); });
}

quint64 NodeChannel::subscribe(Index from, Done receiver)
{
    return follow(from, onlyFinishing(std::move(receiver)));
}

quint64 NodeChannel::follow(Index from, Prepare prepare)
{
    const quint64 id = ++m_impl->subscribed;
    m_impl->onNode([id, from, reader = m_impl->readers.newReader(std::move(prepare))](EmbeddedNode& node) {
        node.subscribe(id, from, reader.receiver, reader.backlog);
    });
    return id;
}

void NodeChannel::unsubscribe(quint64 subscription)
{
    m_impl->onNode([subscription](EmbeddedNode& node) { node.unsubscribe(subscription); });
}

NodeStatus NodeChannel::status() const
{
    return m_impl->status.get();
}

void NodeChannel::takeSnapshot()
{
    m_impl->onNode([](EmbeddedNode& node) { node.takeSnapshot(); });
}

Result<Index> NodeChannel::backUp(const QString& path)
{
    if (m_impl->file.isEmpty())
        return fault(QT_TRANSLATE_NOOP("RaftNode", "The node has no file to back up."));
    if (QThread::currentThread() == &m_impl->thread)
        return fault(QT_TRANSLATE_NOOP("RaftNode", "A backup cannot be made from a callback, because it waits for the node."));
    const auto passed = std::make_shared<std::promise<Answer>>();
    Done done = [passed](const Answer& answer) { passed->set_value(answer); };
    if (const std::uint64_t serial = m_impl->admit(1, 0, done))
        m_impl->onNode([serial](EmbeddedNode& node) { node.administer(serial, Barrier{}); });
    const Answer answer = passed->get_future().get();
    if (const auto* rejected = std::get_if<RequestRejected>(&answer)) {
        return Error{QCoreApplication::translate("RaftNode", "No backup was made, because this node cannot confirm that it has the newest "
                                                             "writes (%1). Try again, or stop the node and copy its files.")
                         .arg(QString::fromStdString(std::string(codeOf(rejected->reason)))).toStdString()};
    }
    return storage::backUp(m_impl->file, path, &Roster::notesForBackup);
}

void NodeChannel::forceRecovery()
{
    m_impl->onNode([](EmbeddedNode& node) { node.forceRecovery(); });
}

quint64 NodeChannel::post(Body body)
{
    const quint64 number = ++m_impl->posted;
    request(std::move(body), [this, number](const Answer& answer) { Q_EMIT answered(number, answer); });
    return number;
}

Result<std::unique_ptr<NodeChannel>> RaftNode::spinUp(NodeOptions options)
{
    for (auto& [id, address] : options.members) {
        if (const auto moved = options.movedMembers.find(id); moved != options.movedMembers.end())
            address = moved->second;
    }
    if (const Result<Ok> fair = check(options); !fair)
        return fair.error();
    if (options.key.isEmpty()) {
        const Result<QByteArray> key = userKey();
        if (!key)
            return key.error();
        options.key = *key;
    }
    auto impl = std::make_unique<NodeChannel::Impl>();
    impl->id = options.id;
    impl->file = options.file == NodeOptions::inMemory ? QString() : QFileInfo(options.file).absoluteFilePath();
    impl->address = options.members.at(options.id);
    // Every entry carries this name, and a short string needs no allocation.
    const quint64 random = QRandomGenerator::system()->generate64();
    impl->client = options.id.toString() + "-" +
        QByteArray(reinterpret_cast<const char*>(&random), sizeof random).toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals).toStdString();
    impl->thread.setObjectName(QStringLiteral("raft node ") + QString::fromStdString(options.id.toString()));
    impl->context.moveToThread(&impl->thread);
    impl->thread.start();
    std::promise<Result<Ok>> begun;
    NodeChannel::Impl* shared = impl.get();
    auto channel = std::unique_ptr<NodeChannel>(new NodeChannel(std::move(impl)));
    QMetaObject::invokeMethod(
        &shared->context,
        [shared, &begun, options = std::move(options)]() mutable {
            shared->node = std::make_unique<UdpNode>(
                std::move(options), shared->client, shared->status, [shared] { return shared->takeInbox(); },
                [shared](std::uint64_t serial, const Answer& answer) { shared->answered(serial, answer); },
                [shared](std::uint64_t serial, std::function<Answer()> read) { shared->rangeAnswered(serial, std::move(read)); });
            shared->node->begin([&begun](Result<Ok> result) { begun.set_value(std::move(result)); });
        },
        Qt::QueuedConnection);
    if (const Result<Ok> result = begun.get_future().get(); !result)
        return result.error();
    return channel;
}

Result<Restoration> RaftNode::restore(const QString& from, const NodeOptions& options)
{
    if (const Result<Ok> fair = check(options); !fair)
        return fair.error();
    if (options.members.size() > 1)
        return fault(QT_TRANSLATE_NOOP("RaftNode", "A restore makes a cluster of one node. List only that node as a member, and add "
                                                   "the other members once it runs."));
    if (options.file == NodeOptions::inMemory)
        return fault(QT_TRANSLATE_NOOP("RaftNode", "A restore needs a file to write to."));
    Restoration restoration;
    OperatorLog log(options.id, options.log);
    const auto convert = [&](const storage::Inspected& source, bool mustBeWhole) -> Result<storage::Inspected> {
        if (mustBeWhole && (source.meta.rejoining || hasLeftCluster(source.snapshot, source.log, NodeId(source.meta.node)))) {
            return Error{QCoreApplication::translate("RaftNode", "it may lack writes, because %1 was removed from its cluster, or had not caught "
                                                                 "up; restore another member's file, or add the option lostFile")
                             .arg(QString::fromStdString(source.meta.node)).toStdString()};
        }
        QRandomGenerator& random = *QRandomGenerator::system();
        const auto sinceEpoch = std::chrono::duration_cast<Duration>(std::chrono::system_clock::now().time_since_epoch());
        auto cluster = makeNewCluster(source.snapshot, source.log, source.notes, options, random.generate64(), sinceEpoch);
        if (!cluster)
            return cluster.error();
        if (source.meta.cluster != options.cluster)
            log.sourceOfOtherName(source.meta.cluster);
        restoration = {cluster->identity, source.log.lastIndex(), cluster->indexShift};
        storage::Inspected file;
        // It counts as started once, so that lostFile does not take it for an empty one.
        file.meta = {options.id.toString(), options.cluster, randomId(random.generate64()), 1};
        file.log = std::move(cluster->restored.log);
        file.snapshot = cluster->restored.snapshot;
        file.notes = cluster->notes;
        file.state.currentTerm = file.state.lastTerm = file.state.baseTerm = file.snapshot->term;
        file.state.lastIndex = file.state.snapshotIndex = file.snapshot->index;
        file.state.firstIndex = file.log.firstIndex();
        return file;
    };
    if (const auto made = storage::restore(from, options.file, options.lostFile, convert); !made)
        return made.error();
    return restoration;
}

} // namespace raft

#include "moc_raftnode.cpp"
