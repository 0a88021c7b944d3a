// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <QHostAddress>
#include <QUdpSocket>

#include <array>
#include <deque>
#include <functional>
#include <optional>
#include <string_view>

namespace raft {

struct UdpAddress {
    QHostAddress host;
    quint16 port = 0;
    // IPv4 senders may show up as ::ffff:a.b.c.d.
    bool isSame(const QHostAddress& otherHost, quint16 otherPort) const
    {
        return port == otherPort && host.isEqual(otherHost, QHostAddress::TolerantConversion);
    }
    QString toString() const;
    // "127.0.0.1:7001" or "[::1]:7001". Host names are not resolved.
    static std::optional<UdpAddress> parse(std::string_view text);
    // Also "db1.example.org:7001". It waits for the name service, and takes an address of `family` if the name has one.
    static Result<UdpAddress> resolve(std::string_view text,
                                      QAbstractSocket::NetworkLayerProtocol family = QAbstractSocket::IPv4Protocol);
};

// One bound UDP socket, used the way that works: bound, never connected (a connected one goes deaf after one ICMP
// refusal), without a proxy, never sharing its port, drained whenever something is there (the kernel's buffer
// keeps some 166 small datagrams and drops the rest without a word).
// Lives in the thread that calls bind().
class UdpPort : public QObject {
    Q_OBJECT

public:
    using Received = std::function<void(std::string_view datagram, const QHostAddress& host, quint16 port)>;

    explicit UdpPort(QObject* parent = nullptr);

    // Port 0: any free one. The error names the address and what is wrong with it.
    Result<UdpAddress> bind(const QHostAddress& host, quint16 port);
    void close();
    const UdpAddress& address() const { return m_address; }
    qintptr descriptor() const { return m_socket.socketDescriptor(); }
    // Called for each datagram, empty ones too, from the event loop or from drain().
    void setReceived(Received received) { m_received = std::move(received); }
    // Called after the datagrams that were read in one go.
    void setReceivedAll(std::function<void()> receivedAll) { m_receivedAll = std::move(receivedAll); }
    // Takes everything that the kernel holds now. No need to call it, but for who cannot wait for the event loop.
    void drain();
    void read(std::size_t most); // like drain(), but no more datagrams than this
    // False: the kernel did not take it, which is a loss and no failure.
    bool send(std::string_view datagram, const UdpAddress& to);

    // A sender on this thread calls this before it sends to this port, since nothing reads during its burst. If the
    // kernel's buffer could overflow, its datagrams move to a backlog in memory. Nothing is delivered here.
    void makeRoomFor(std::size_t bytes);
    // Called once, if the system granted a smaller buffer than we asked for and then dropped datagrams. The message
    // says how to raise the limit. Without a handler, it goes to qWarning().
    void setOverflowed(std::function<void(const QString& message)> overflowed) { m_overflowed = std::move(overflowed); }

private:
    static constexpr std::size_t largest = 65'536;
    static constexpr int atOnce = 64; // datagrams: then timers and others have their turn

    struct Waiting {
        std::string datagram;
        UdpAddress from;
    };

    void readSome();
    void reportOverflow();
    void readLater();
    bool readOne(); // false: nothing is there

    bool m_isReadQueued = false;

    QUdpSocket m_socket;
    UdpAddress m_address;
    Received m_received;
    std::function<void()> m_receivedAll;
    std::vector<char> m_buffer;
    std::size_t m_grantedBytes = 0;  // the size of the kernel's receive buffer
    std::size_t m_expectedBytes = 0; // how much of it the announced datagrams may take
    std::deque<Waiting> m_backlog;   // older than everything in the kernel
    std::size_t m_backlogBytes = 0;
    std::function<void(const QString&)> m_overflowed;
    bool m_watchesOverflow = false;
};

} // namespace raft
