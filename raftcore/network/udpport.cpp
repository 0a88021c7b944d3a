// SPDX-License-Identifier: MIT
#include "raftcore/network/udpport.h"

#include "raftcore/platform/sockets.h"
#include "raftcore/platform/timers.h"

#include <QCoreApplication>
#include <QNetworkProxy>

#include <algorithm>
#include <utility>

namespace raft {

namespace {

constexpr int wantedBufferBytes = 4 << 20;
constexpr std::size_t maxBacklogBytes = 16U << 20U;

// The kernel rounds a datagram's memory up to a power of two, and adds a header.
std::size_t bufferCost(std::size_t datagramBytes) { return 2 * datagramBytes + 1'024; }

// A report that an earlier datagram of ours found no receiver fails one read, but datagrams may wait behind it.
// Returns -1 if none is there. The limit is for an error that stays.
qint64 readPastErrors(QUdpSocket& socket, std::vector<char>& buffer, UdpAddress& from)
{
    constexpr int maxErrors = 1'024;
    qint64 size = -1;
    for (int errors = 0; size < 0 && errors < maxErrors && (errors == 0 || socket.hasPendingDatagrams()); ++errors)
        size = socket.readDatagram(buffer.data(), std::ssize(buffer), &from.host, &from.port);
    return size;
}

} // namespace

QString UdpAddress::toString() const
{
    const bool isV6 = host.protocol() == QAbstractSocket::IPv6Protocol;
    return (isV6 ? QStringLiteral("[%1]:%2") : QStringLiteral("%1:%2")).arg(host.toString()).arg(port);
}

std::optional<UdpAddress> UdpAddress::parse(std::string_view text)
{
    const QString whole = QString::fromStdString(std::string(text));
    QString name = whole.section(u':', 0, -2);
    if (name.startsWith(u'[') && name.endsWith(u']'))
        name = name.mid(1).chopped(1);
    const UdpAddress address{QHostAddress(name), whole.section(u':', -1).toUShort()};
    return address.host.isNull() || address.port == 0 ? std::nullopt : std::optional(address);
}

UdpPort::UdpPort(QObject* parent) : QObject(parent), m_socket(this), m_buffer(largest)
{
    // On Windows, Qt serves sockets before posted events, and precise timers are such events. So a flood would starve
    // them if we did not wait for our turn. The socket is silent until then.
    connect(&m_socket, &QUdpSocket::readyRead, this, [this] {
        if (!m_isReadQueued)
            readSome();
    });
}

Result<UdpAddress> UdpPort::bind(const QHostAddress& host, quint16 port)
{
    m_socket.setProxy(QNetworkProxy::NoProxy);
    if (!m_socket.bind(host, port, QAbstractSocket::DontShareAddress)) {
        const UdpAddress asked{host, port};
        return Error{QCoreApplication::translate("UdpPort", "Cannot open a UDP socket at %1: %2.")
                         .arg(asked.toString(), m_socket.errorString())
                         .toStdString()};
    }
    static const platform::FineTimers fineTimers; // Every node that runs in real time has a port.
    platform::ignoreUndelivered(static_cast<int>(descriptor())); // If it fails, readPastErrors() does the same.
    // The kernel silently grants no more than net.core.rmem_max. The variable imitates such a limit.
    const int limit = qEnvironmentVariableIntValue("RAFTARIUM_SOCKET_BUFFER");
    constexpr auto receiveBuffer = QAbstractSocket::ReceiveBufferSizeSocketOption;
    m_socket.setSocketOption(receiveBuffer, limit > 0 ? std::min(limit, wantedBufferBytes) : wantedBufferBytes);
    m_grantedBytes = platform::grantedBufferBytes(m_socket.socketOption(receiveBuffer).toUInt());
    m_watchesOverflow = m_grantedBytes < wantedBufferBytes;
    m_socket.setSocketOption(QAbstractSocket::SendBufferSizeSocketOption, 1 << 20);
    m_address = UdpAddress{m_socket.localAddress(), m_socket.localPort()};
    return m_address;
}

void UdpPort::close()
{
    m_socket.close();
    m_backlog.clear();
    m_backlogBytes = m_expectedBytes = 0;
}

void UdpPort::makeRoomFor(std::size_t bytes)
{
    m_expectedBytes += bufferCost(bytes);
    if (m_expectedBytes <= m_grantedBytes)
        return;
    std::vector<char> buffer(largest); // A handler further up the stack may still be reading m_buffer.
    while (m_backlogBytes < maxBacklogBytes) {
        UdpAddress from;
        const qint64 size = readPastErrors(m_socket, buffer, from);
        if (size < 0) {
            m_expectedBytes = bufferCost(bytes);
            break;
        }
        m_backlog.push_back({std::string(buffer.data(), static_cast<std::size_t>(size)), from});
        m_backlogBytes += bufferCost(m_backlog.back().datagram.size());
    }
    if (!m_backlog.empty())
        readLater();
}

void UdpPort::reportOverflow()
{
    if (!m_watchesOverflow || !platform::hasDroppedDatagrams(static_cast<int>(descriptor())))
        return;
    m_watchesOverflow = false;
    const QString message =
        QCoreApplication::translate("UdpPort", "The system dropped packets because it limits a socket's receive buffer to %1 KiB. "
                                               "To raise the limit, run: sudo sysctl -w net.core.rmem_max=%2")
            .arg(m_grantedBytes / 1'024)
            .arg(wantedBufferBytes);
    if (m_overflowed)
        m_overflowed(message);
    else
        qWarning("%s", qUtf8Printable(message));
}

// Reads even where nothing seems to be there: a QUdpSocket that has signalled is silent until somebody reads, and what it
// signalled for may have been taken meanwhile, by drain().
bool UdpPort::readOne()
{
    if (!m_backlog.empty()) {
        const Waiting first = std::move(m_backlog.front());
        m_backlog.pop_front();
        m_backlogBytes -= bufferCost(first.datagram.size());
        if (m_received)
            m_received(first.datagram, first.from.host, first.from.port);
        return true;
    }
    UdpAddress from;
    const qint64 size = readPastErrors(m_socket, m_buffer, from);
    if (size < 0) {
        m_expectedBytes = 0;
        return false;
    }
    if (m_received)
        m_received(std::string_view(m_buffer.data(), static_cast<std::size_t>(size)), from.host, from.port);
    return true;
}

// What the kernel holds when this begins fits its buffer, so a flood cannot keep it busy for ever.
void UdpPort::drain()
{
    read(m_backlog.size() + 16 * 1'024);
}

void UdpPort::read(std::size_t most)
{
    for (std::size_t taken = 0; taken < most && readOne(); ++taken) { }
    if (m_receivedAll)
        m_receivedAll();
    reportOverflow();
}

// A flood must not keep timers from running out: the rest waits behind what the event loop has to do.
void UdpPort::readSome()
{
    const bool hadBacklog = !m_backlog.empty(); // then the socket itself must still be read; see readOne()
    int taken = 0;
    while (taken < atOnce && readOne()) {
        // Most datagrams come alone, and asking for another costs less than a read that fails.
        if (++taken == 1 && !hadBacklog && m_backlog.empty() && !m_socket.hasPendingDatagrams()) {
            m_expectedBytes = 0;
            break;
        }
    }
    if (m_receivedAll)
        m_receivedAll();
    if (taken > 1) // A single datagram does not fill a buffer, and the check costs a system call.
        reportOverflow();
    if (taken == atOnce)
        readLater();
}

void UdpPort::readLater()
{
    if (!std::exchange(m_isReadQueued, true)) {
        QMetaObject::invokeMethod(
            this,
            [this] {
                m_isReadQueued = false;
                readSome();
            },
            Qt::QueuedConnection);
    }
}

bool UdpPort::send(std::string_view datagram, const UdpAddress& to)
{
    return m_socket.writeDatagram(datagram.data(), static_cast<qint64>(datagram.size()), to.host, to.port)
        == static_cast<qint64>(datagram.size());
}

} // namespace raft
