// SPDX-License-Identifier: MIT
#include "raftcore/network/udpport.h"

#include <QCoreApplication>
#include <QNetworkProxy>

#include <utility>

namespace raft {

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
    connect(&m_socket, &QUdpSocket::readyRead, this, &UdpPort::readSome);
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
    // The kernel may grant less (rmem_max); whatever it grants, the socket is drained at once.
    m_socket.setSocketOption(QAbstractSocket::ReceiveBufferSizeSocketOption, 4 << 20);
    m_socket.setSocketOption(QAbstractSocket::SendBufferSizeSocketOption, 1 << 20);
    m_address = UdpAddress{m_socket.localAddress(), m_socket.localPort()};
    return m_address;
}

void UdpPort::close() { m_socket.close(); }

// Reads even where nothing seems to be there: a QUdpSocket that has signalled is silent until somebody reads, and what it
// signalled for may have been taken meanwhile, by drain().
bool UdpPort::readOne()
{
    QHostAddress host;
    quint16 port = 0;
    const qint64 size = m_socket.readDatagram(m_buffer.data(), static_cast<qint64>(m_buffer.size()), &host, &port);
    if (size < 0)
        return m_socket.hasPendingDatagrams(); // behind an ICMP error that was waiting
    if (m_received)
        m_received(std::string_view(m_buffer.data(), static_cast<std::size_t>(size)), host, port);
    return true;
}

// What the kernel holds when this begins fits its buffer, so a flood cannot keep it busy for ever.
void UdpPort::drain()
{
    constexpr int most = 16 * 1'024;
    for (int taken = 0; taken < most && readOne(); ++taken) { }
}

// A flood must not keep timers from running out: the rest waits behind what the event loop has to do.
void UdpPort::readSome()
{
    int taken = 0;
    while (taken < atOnce && readOne())
        ++taken;
    if (taken == atOnce && !std::exchange(m_isReadQueued, true)) {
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

#include "moc_udpport.cpp"
