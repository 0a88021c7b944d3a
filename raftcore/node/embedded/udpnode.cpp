// SPDX-License-Identifier: MIT
#include "raftcore/node/embedded/udpnode.h"

#include "raftcore/node/embedded/exceptions.h"
#include "raftcore/platform/sockets.h"
#include "raftcore/storage/memorydisk.h"
#include "raftcore/storage/messages.h"
#include "raftcore/storage/sqlitedisk.h"

#include <QCoreApplication>
#include <QEvent>
#include <QNetworkInterface>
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

Error withAdvice(Error error)
{
    if (storage::message::advisesEmptyDisk(error))
        error.message += ' ' + QCoreApplication::translate("RaftNode", "Start it with lostFile then, or acknowledged entries can be lost.").toStdString()
            + ' ' + QCoreApplication::translate("RaftNode", "Keep the old files in a safe place until the node has recovered.").toStdString()
            + ' ' + QCoreApplication::translate("RaftNode", "If no other member has the data, restore a new cluster from these files or from a backup instead.").toStdString();
    return error;
}

} // namespace

UdpNode::UdpNode(NodeOptions options, std::string client, SharedStatus& status, TakeRequests takeRequests, Answered answered,
                 RangeAnswered rangeAnswered)
    : m_takeRequests(std::move(takeRequests)), m_answered(std::move(answered)), m_rangeAnswered(std::move(rangeAnswered)),
      m_node(std::move(options),
             {std::move(client), Roster::newIdentity(QRandomGenerator::system()->generate64()), QRandomGenerator::system()->generate64(),
              "leader " + randomId(QRandomGenerator::system()->generate64())},
             *this, status),
      m_port(this), m_timer(this)
{
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, [this] { m_node.wake(); });
    m_port.setReceived([this](std::string_view datagram, const QHostAddress& host, quint16 port) {
        m_node.receive(datagram, {host, port});
    });
    m_port.setReceivedAll([this] { m_node.receivedAll(); });
    m_port.setOverflowed([this](const QString& message) { m_node.log().write(message); });
}

UdpNode::~UdpNode()
{
    {
        const std::scoped_lock lock(m_mutex);
        m_isEnding = true;
    }
    m_ending.notify_one();
    for (std::thread* thread : {&m_keepAliveThread, &m_snapshotThread}) {
        if (thread->joinable())
            thread->join();
    }
    m_node.shutDown();
    if (m_disk)
        m_disk->close();
}

std::unique_ptr<storage::Disk> UdpNode::makeDisk() const
{
    const NodeOptions& options = m_node.options();
    if (options.file == NodeOptions::inMemory)
        return std::make_unique<storage::MemoryDisk>();
    storage::SqliteFileOptions file;
    file.path = options.file;
    file.node = options.id;
    file.clusterId = options.cluster;
    file.rejoining = options.lostFile || options.joins;
    file.isRestored = options.restoredFile;
    file.isAlone = options.members.size() == 1;
    file.notes = m_node.firstNotes();
    file.compactsInSlices = file.marksOpen = file.isPrivate = file.overwritesDeleted = file.checksWhileIdle = true;
    return std::make_unique<storage::SqliteDisk>(std::move(file));
}

void UdpNode::begin(std::function<void(Result<Ok>)> ready)
{
    const UdpAddress& own = m_node.options().members.at(m_node.options().id);
    if (const auto bound = m_port.bind(own.host, own.port); !bound)
        return ready(bound.error());
    // Peers accept datagrams only from the node's own address, so the thread needs the same socket.
    m_keepAliveThread = std::thread(&UdpNode::keepAlive, this, platform::duplicateSocket(static_cast<int>(m_port.descriptor())));
    m_disk = makeDisk();
    m_disk->setHandlers({[this](WriteToken token) { m_node.durable(token); },
                         [this](WriteToken, const std::string& error) { m_node.fail(error, m_disk->isDisplaced()); }});
    m_disk->openLater([this, ready = std::move(ready)](Result<storage::Contents> contents) {
        ready(contents ? m_node.start(std::move(*contents)) : withAdvice(contents.error()));
    });
}

void UdpNode::keepAlive(int descriptor)
{
    const KeepAlive::Send send = [descriptor](std::string_view datagram, const UdpAddress& to) {
        const int scope = QNetworkInterface::interfaceIndexFromName(to.host.scopeId());
        platform::sendDatagram(descriptor, datagram, {std::to_array(to.host.toIPv6Address().c), static_cast<std::uint32_t>(scope), to.port});
    };
    std::unique_lock lock(m_mutex);
    while (!m_ending.wait_for(lock, m_node.keepAlive().interval(), [this] { return m_isEnding; }))
        m_node.keepAlive().watch(clock(), send);
    platform::closeSocket(descriptor);
}

void UdpNode::announceRequests()
{
    QCoreApplication::postEvent(this, new QEvent(requestsEvent()), Qt::LowEventPriority);
}

bool UdpNode::event(QEvent* event)
{
    if (event->type() != requestsEvent())
        return QObject::event(event);
    m_node.submit(m_takeRequests());
    return true;
}

Time UdpNode::clock()
{
    return std::chrono::duration_cast<Time>(std::chrono::steady_clock::now() - m_epoch);
}

void UdpNode::wakeAt(Time time)
{
    if (m_timer.isActive() && m_timerDue <= time) // waking early once is cheaper than restarting the timer for every message
        return;
    m_timerDue = time;
    m_timer.start(std::chrono::ceil<std::chrono::milliseconds>(std::max(time - clock(), Time::zero())));
}

void UdpNode::send(std::string_view datagram, const UdpAddress& to)
{
    m_port.send(datagram, to); // what the kernel does not take is lost, like any datagram
}

void UdpNode::writeNotes(const std::string& notes)
{
    // A disk in memory answers at once, and the node takes one input at a time.
    m_disk->setNotes(notes, [this] { QMetaObject::invokeMethod(this, [this] { m_node.notesStored(); }, Qt::QueuedConnection); });
}

void UdpNode::makeSnapshot(std::function<SnapshotPtr()> make)
{
    if (m_snapshotThread.joinable()) // it has handed over the snapshot before
        m_snapshotThread.join();
    m_snapshotThread = std::thread([this, make = std::move(make)]() mutable {
        SnapshotPtr snapshot;
        const std::optional<std::string> thrown = exceptionOf([&] { snapshot = std::exchange(make, nullptr)(); });
        QMetaObject::invokeMethod(
            this,
            [this, snapshot, thrown] {
                if (thrown)
                    m_node.fail(OperatorLog::threw(*thrown));
                else
                    m_disk->stage(snapshot, [this, snapshot] { m_node.snapshotStaged(snapshot); });
            },
            Qt::QueuedConnection);
    });
}

} // namespace raft
