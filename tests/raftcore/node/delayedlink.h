// SPDX-License-Identifier: MIT
#pragma once

#include <QNetworkDatagram>
#include <QRandomGenerator>
#include <QUdpSocket>
#include <QVariant>

#include <chrono>
#include <deque>
#include <future>
#include <map>
#include <thread>

namespace raft::test {

// Delays and loses the datagrams between nodes on loopback. Each node binds its own port, and the others know it by a public one.
class DelayedLink {
public:
    DelayedLink(const std::vector<quint16>& ownPorts, std::chrono::microseconds oneWay,
                unsigned lossPercent = 0)
    {
        std::promise<void> bound;
        const std::future<void> isBound = bound.get_future();
        m_thread = std::jthread(
            [&, oneWay, lossPercent, bound = std::move(bound)](const std::stop_token& stop) mutable {
                Sockets sockets;
                for (const quint16 own : ownPorts) {
                    QUdpSocket& socket = sockets[own];
                    if (!socket.bind(QHostAddress::LocalHost, 0))
                        qFatal("no port is free");
                    socket.setSocketOption(QUdpSocket::ReceiveBufferSizeSocketOption, 4 << 20);
                    m_publicPorts[own] = socket.localPort();
                }
                bound.set_value();
                relay(sockets, oneWay, lossPercent, stop);
            });
        isBound.wait();
    }

    [[nodiscard]] quint16 publicPort(quint16 own) const { return m_publicPorts.at(own); }

private:
    using Clock = std::chrono::steady_clock;
    using Sockets = std::map<quint16, QUdpSocket>; // Each has a public port, and the key is its node's port.
    struct Waiting {
        Clock::time_point due;
        QByteArray bytes;
        quint16 from = 0, to = 0;
    };

    static void relay(Sockets& sockets, std::chrono::microseconds oneWay, unsigned lossPercent,
                      const std::stop_token& stop)
    {
        std::deque<Waiting> queue;
        for (; !stop.stop_requested(); std::this_thread::sleep_for(std::chrono::microseconds(200))) {
            for (auto& [to, socket] : sockets) {
                while (socket.hasPendingDatagrams()) {
                    const QNetworkDatagram datagram = socket.receiveDatagram();
                    if (const auto from = static_cast<quint16>(datagram.senderPort());
                        sockets.contains(from) && QRandomGenerator::global()->bounded(100U) >= lossPercent)
                        queue.push_back({Clock::now() + oneWay, datagram.data(), from, to});
                }
            }
            for (; !queue.empty() && queue.front().due <= Clock::now(); queue.pop_front()) {
                const Waiting& first = queue.front();
                sockets.at(first.from).writeDatagram(first.bytes, QHostAddress::LocalHost, first.to);
            }
        }
    }

    std::map<quint16, quint16> m_publicPorts;
    std::jthread m_thread;
};

} // namespace raft::test
