// SPDX-License-Identifier: MIT
#include "raftcore/node/raftnode.h"

#include "raftcore/node/operations/newcluster.h"
#include "raftcore/node/embedded/exceptions.h"
#include "raftcore/node/embedded/udpnode.h"
#include "raftcore/node/embedded/userkey.h"
#include "raftcore/storage/backup.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QPointer>
#include <QRandomGenerator>
#include <QThreadPool>
#include <QUuid>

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
    if (!options.key.isEmpty() && options.key.size() < NodeOptions::minKeyBytes)
        return fault(QT_TRANSLATE_NOOP("RaftNode", "The key must have at least 16 bytes, and should be random."));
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
    addresses.insert_range(options.members);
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

NodeChannel::Prepare callingBack(NodeChannel::Done done)
{
    return [done = std::move(done)](const Answer& answer) mutable -> NodeChannel::Finish {
        return [done = std::move(done), answer] { done(answer); };
    };
}

} // namespace

// Lets any thread call into that of an object which may be gone at any moment.
class Doorbell : public QObject {
    Q_OBJECT

Q_SIGNALS:
    void rang();
};

// Of the user's code, only the state machine and the observer run on the node's thread.
class NodeChannel::Impl {
public:
    explicit Impl(const NodeOptions& options) : id(options.id), log(options.id, options.log)
    {
        callbacks.setMaxThreadCount(1);
        callbacks.setExpiryTimeout(-1);
        readers.setMaxThreadCount(4);            // One slow range must not hold up all others, …
        subscribers.setMaxThreadCount(INT_MAX);  // … and no subscriber another.
    }

    NodeId id;
    UdpAddress address;
    std::string client;
    std::optional<storage::Identity> owner; // of its file, if it has one
    std::optional<Error> lackOfKey;         // It has a random one, and so can have no peer.
    OperatorLog log;                        // for the callback thread
    QThread thread;
    QObject context; // lives on the thread
    std::unique_ptr<UdpNode> node;
    SharedStatus status;
    std::atomic<quint64> posted = 0, subscribed = 0;

    std::mutex mutex;
    std::uint64_t nextSerial = 1;                // under mutex
    struct Waiting {
        Prepare prepare;
        std::size_t bytes = 0;
    };
    std::unordered_map<std::uint64_t, Waiting> waiting; // under mutex
    std::size_t waitingBytes = 0;                    // under mutex
    std::vector<ClientRequest> inbox;                // under mutex
    std::vector<Finish> due;                         // under mutex
    bool isClosing = false;                          // under mutex; `node` is there until it is set
    QThreadPool callbacks, readers, subscribers;     // The readers copy and decode ranges. These go first, and wait.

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

    // The callbacks of one step of the node share one change of thread.
    void callBack(Finish call)
    {
        if (!call)
            return;
        const std::lock_guard lock(mutex);
        due.push_back(std::move(call));
        const auto start = [this] { callbacks.start([this] { callDue(); }); };
        if (due.size() == 1)
            QMetaObject::invokeMethod(&context, start, isClosing || QThread::currentThread() != &thread ? Qt::DirectConnection : Qt::QueuedConnection);
    }

    void callDue()
    {
        std::unique_lock lock(mutex);
        const std::vector<Finish> calls = std::exchange(due, {});
        lock.unlock();
        for (const Finish& call : calls) {
            if (const auto thrown = exceptionOf(call))
                exceptionOf([&] { log.callbackThrew(*thrown); });
        }
    }

    template <class... Arguments>
    void moveToCallbackThread(std::function<void(Arguments...)>& callback)
    {
        if (callback) {
            callback = [this, own = std::make_shared<std::function<void(Arguments...)>>(std::move(callback))](Arguments... arguments) {
                callBack([=] { (*own)(arguments...); });
            };
        }
    }

    // The first of `serials` new serials, under which `prepare` now waits. 0: the request was refused.
    std::uint64_t admit(std::size_t serials, std::size_t bytes, Prepare prepare)
    {
        std::unique_lock lock(mutex);
        if (!isClosing && waiting.size() < mostWaiting && waitingBytes + bytes <= maxWaitingBytes) {
            waiting.emplace(nextSerial, Waiting{std::move(prepare), bytes});
            waitingBytes += bytes;
            return std::exchange(nextSerial, nextSerial + serials);
        }
        Why reason = why::Overloaded{waitingBytes, maxWaitingBytes, bytes};
        if (isClosing)
            reason = why::NodeStopped{};
        else if (bytes > NodeOptions::maxBatchBytes)
            reason = why::TooLarge{bytes, NodeOptions::maxBatchBytes};
        else if (waiting.size() >= mostWaiting)
            reason = why::TooManyWaiting{mostWaiting, mostWaiting};
        const bool getsCallback = !isClosing; // A callback that retries would keep the channel open for ever.
        lock.unlock();
        if (Finish finish = prepare(RequestRejected{std::move(reason), RequestRejected::Class::Refused}); getsCallback)
            callBack(std::move(finish));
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

    Prepare take(std::uint64_t serial)
    {
        const std::lock_guard lock(mutex);
        auto taken = waiting.extract(serial);
        if (!taken)
            return {};
        waitingBytes -= taken.mapped().bytes;
        return std::move(taken.mapped().prepare);
    }

    void answered(std::uint64_t serial, const Answer& answer)
    {
        if (const Prepare prepare = take(serial))
            callBack(prepare(answer));
    }

    // The range counts as waiting until it is read.
    void rangeAnswered(std::uint64_t serial, std::function<Answer()> read)
    {
        readers.start([this, serial, read = std::move(read)] { answered(serial, read()); });
    }

    std::shared_ptr<Feed> newFeed(Done receiver, Feed::Schedule schedule)
    {
        return std::make_shared<Feed>(std::move(receiver), std::move(schedule), [this] { onNode([](EmbeddedNode& logic) { logic.wake(); }); });
    }

    quint64 subscribe(Index from, const std::shared_ptr<Feed>& feed)
    {
        const quint64 subscription = ++subscribed;
        onNode([subscription, from, feed](EmbeddedNode& logic) { logic.subscribe(subscription, from, feed); });
        return subscription;
    }
};

NodeChannel::NodeChannel(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}

NodeChannel::~NodeChannel()
{
    {
        const std::lock_guard lock(m_impl->mutex);
        m_impl->isClosing = true;
    }
    const auto end = [this](EmbeddedNode&) {
        m_impl->node.reset();
        m_impl->thread.quit();
    };
    m_impl->onNode([this, end](EmbeddedNode& node) { node.prepareShutDown([this, end] { m_impl->onNode(end); }); });
    m_impl->thread.wait();
    m_impl->readers.waitForDone();
    // What was asked too late to be carried over. Nothing is admitted any more, so only this thread uses the map.
    while (!m_impl->waiting.empty())
        m_impl->answered(m_impl->waiting.begin()->first, RequestRejected{why::NodeStopped{}, RequestRejected::Class::Refused});
    bool isCalledBack = false;
    for (QThreadPool* pool : {&m_impl->subscribers, &m_impl->callbacks}) {
        if (pool->contains(QThread::currentThread()))
            isCalledBack = true;
        else
            pool->waitForDone();
    }
    if (isCalledBack) // This thread cannot wait for itself.
        QThreadPool::globalInstance()->start([impl = m_impl.release()] { delete impl; });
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

bool NodeChannel::isNodeThread() const { return QThread::currentThread() == &m_impl->thread; }
NodeId NodeChannel::node() const { return m_impl->id; }
UdpAddress NodeChannel::address() const { return m_impl->address; }

void NodeChannel::submit(Body body, Prepare prepare)
{
    const auto* append = std::get_if<AppendRequest>(&body);
    const std::size_t serials = append != nullptr ? std::max<std::size_t>(append->entries.size(), 1) : 1;
    if (const std::uint64_t serial = m_impl->admit(serials, bytesOf(body), std::move(prepare)))
        m_impl->enqueue(serial, std::move(body));
}

void NodeChannel::submit(const AdminOrder& order, Prepare prepare)
{
    const std::uint64_t serial = m_impl->admit(1, 0, std::move(prepare));
    if (serial == 0)
        return;
    m_impl->onNode([impl = m_impl.get(), serial, order](EmbeddedNode& node) {
        if (impl->lackOfKey && std::holds_alternative<client::AddMember>(order))
            impl->answered(serial, RequestRejected{why::BadMembers{impl->lackOfKey->message}});
        else
            node.administer(serial, order);
    });
}

void NodeChannel::request(Body body, Done done) { submit(std::move(body), callingBack(std::move(done))); }
void NodeChannel::administer(client::AdminRequest request, Done done) { submit(toAdminOrder(request), callingBack(std::move(done))); }
void NodeChannel::cancelChanges(Done done) { submit(CancelChanges{}, callingBack(std::move(done))); }
void NodeChannel::trim(Index upTo, Done done) { submit(Trim{upTo}, callingBack(std::move(done))); }

quint64 NodeChannel::subscribe(Index from, Done receiver)
{
    const auto schedule = [impl = m_impl.get()](std::shared_ptr<Feed> feed) { impl->subscribers.start([feed = std::move(feed)] { feed->serve(); }); };
    return m_impl->subscribe(from, m_impl->newFeed(std::move(receiver), schedule));
}

quint64 NodeChannel::subscribe(Index from, QObject* context, Done receiver)
{
    const auto bell = std::make_shared<Doorbell>();
    bell->moveToThread(nullptr); // Any thread may then destroy it.
    const auto feed = m_impl->newFeed(std::move(receiver), [bell](const std::shared_ptr<Feed>&) { Q_EMIT bell->rang(); });
    // Qt destroys the function, and with it this pointer, when `context` goes.
    const std::shared_ptr<Feed> held(feed.get(), [feed](Feed*) { feed->end(why::Aborted{}); });
    if (context != nullptr)
        connect(bell.get(), &Doorbell::rang, context, [held] { held->serve(); }, Qt::QueuedConnection);
    return m_impl->subscribe(from, feed);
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
    if (!m_impl->owner)
        return fault(QT_TRANSLATE_NOOP("RaftNode", "The node has no file to back up."));
    if (isNodeThread())
        return fault(QT_TRANSLATE_NOOP("RaftNode", "The state machine cannot make a backup, because that waits for the node."));
    const auto taken = std::make_shared<std::promise<Result<std::function<storage::Contents()>>>>();
    submit(Barrier{}, [this, taken](const Answer& answer) {
        const auto* rejected = std::get_if<RequestRejected>(&answer);
        const EmbeddedNode* node = isNodeThread() && m_impl->node ? &m_impl->node->logic() : nullptr;
        if (rejected == nullptr || (node != nullptr && node->hasLostFiles()))
            taken->set_value(node->backUpLater());
        else
            taken->set_value(Error{QCoreApplication::translate("RaftNode", "No backup was made, because this node cannot confirm that it has the "
                                                                           "newest writes (%1). Back up a member that has a leader, or stop this one and copy its files.")
                                       .arg(QString::fromStdString(std::string(codeOf(rejected->reason)))).toStdString()});
        return Finish();
    });
    const auto read = taken->get_future().get();
    if (!read)
        return read.error();
    const storage::Contents contents = (*read)();
    if (const auto written = storage::backUp(path, *m_impl->owner, contents); !written)
        return written.error();
    return contents.restored.log.lastIndex();
}

void NodeChannel::forceRecovery()
{
    m_impl->onNode([](EmbeddedNode& node) { node.forceRecovery(); });
}

quint64 NodeChannel::post(Body body)
{
    const quint64 number = ++m_impl->posted;
    request(std::move(body), [channel = QPointer(this), number](const Answer& answer) {
        if (channel)
            Q_EMIT channel->answered(number, answer);
    });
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
    auto impl = std::make_unique<NodeChannel::Impl>(options);
    if (options.key.isEmpty()) {
        const Result<QByteArray> key = userKey();
        if (!key && options.members.size() > 1)
            return key.error();
        impl->lackOfKey = key ? std::nullopt : std::optional(key.error());
        options.key = key ? *key : QUuid::createUuid().toRfc4122();
    }
    if (options.file != NodeOptions::inMemory) {
        options.file = QFileInfo(options.file).absoluteFilePath(); // The program may change its working directory.
        impl->owner = {options.id.toString(), options.cluster};
    }
    impl->moveToCallbackThread(options.log);
    impl->moveToCallbackThread(options.failed);
    impl->moveToCallbackThread(options.leaderChanged);
    impl->address = options.members.at(options.id);
    // Every entry carries this name, and a short string needs no allocation.
    const quint64 random = QRandomGenerator::system()->generate64();
    impl->client = options.id.toString() + "-" +
        QByteArray(reinterpret_cast<const char*>(&random), sizeof random).toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals).toStdString();
    impl->thread.setObjectName(QStringLiteral("raft node ") + QString::fromStdString(options.id.toString()));
    impl->context.moveToThread(&impl->thread);
    impl->thread.start();
    const auto begun = std::make_shared<std::promise<Result<Ok>>>();
    NodeChannel::Impl* shared = impl.get();
    auto channel = std::unique_ptr<NodeChannel>(new NodeChannel(std::move(impl)));
    QMetaObject::invokeMethod(
        &shared->context,
        [shared, begun, options = std::move(options)]() mutable {
            shared->node = std::make_unique<UdpNode>(
                std::move(options), shared->client, shared->status, [shared] { return shared->takeInbox(); },
                [shared](std::uint64_t serial, const Answer& answer) { shared->answered(serial, answer); },
                [shared](std::uint64_t serial, std::function<Answer()> read) { shared->rangeAnswered(serial, std::move(read)); });
            // The log has the lines of the start when spinUp() returns.
            shared->node->begin([shared, begun](const Result<Ok>& result) { shared->callBack([begun, result] { begun->set_value(result); }); });
        },
        Qt::QueuedConnection);
    if (const Result<Ok> result = begun->get_future().get(); !result)
        return result.error();
    if (shared->lackOfKey && channel->status().members.size() != 1) // Its file names peers, or it waits to join.
        return *shared->lackOfKey;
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
        Result<NewCluster> cluster = Error{};
        const auto make = [&] { cluster = makeNewCluster(source.snapshot, source.log, source.notes, options, random.generate64(), sinceEpoch); };
        if (const auto thrown = exceptionOf(make))
            return Error{OperatorLog::threw(*thrown)};
        if (!cluster)
            return cluster.error();
        if (source.meta.cluster != options.cluster)
            log.sourceOfOtherName(source.meta.cluster);
        restoration = {cluster->identity, source.log.lastIndex(), cluster->indexShift};
        storage::Inspected file;
        // It counts as started once, so that lostFile does not take it for an empty one.
        file.meta = {options.id.toString(), options.cluster, randomId(random.generate64()), 1};
        file.state = storage::stateOf(cluster->restored);
        file.log = std::move(cluster->restored.log);
        file.snapshot = cluster->restored.snapshot;
        file.notes = cluster->notes;
        return file;
    };
    if (const auto made = storage::restore(from, options.file, options.lostFile, convert); !made)
        return made.error();
    return restoration;
}

} // namespace raft
#include "raftnode.moc"
