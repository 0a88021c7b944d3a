// SPDX-License-Identifier: MIT
#include "raftcore/node/keepalive.h"

#include "raftcore/platform/descriptors.h"

namespace raft {

// Peers accept datagrams only from the node's own address, so the thread needs the same socket.
KeepAlive::KeepAlive(const UdpPort& port, Duration heartbeatInterval)
    : m_thread(&KeepAlive::run, this, platform::duplicate(static_cast<int>(port.descriptor())),
               heartbeatInterval)
{ }

KeepAlive::~KeepAlive()
{
    {
        const std::scoped_lock lock(m_mutex);
        m_isEnding = true;
    }
    m_ending.notify_one();
    m_thread.join();
}

void KeepAlive::sent(const NodeId& to, const UdpAddress& address, std::string_view datagram)
{
    const std::scoped_lock lock(m_mutex);
    Last& last = m_last[to];
    last.address = address;
    last.datagram = datagram;
    last.sentAt = std::chrono::steady_clock::now();
}

void KeepAlive::clear()
{
    const std::scoped_lock lock(m_mutex);
    m_last.clear();
}

void KeepAlive::run(int descriptor, Duration interval)
{
    QUdpSocket socket; // this thread has no event loop, so it never reads
    socket.setSocketDescriptor(descriptor, QAbstractSocket::BoundState, QIODevice::WriteOnly);
    std::unique_lock lock(m_mutex);
    while (!m_ending.wait_for(lock, interval / 4, [this] { return m_isEnding; })) {
        if (!m_isBusy.load(std::memory_order_relaxed))
            continue;
        const auto now = std::chrono::steady_clock::now();
        for (auto& [peer, last] : m_last) {
            if (now - last.sentAt < interval)
                continue;
            last.sentAt = now;
            socket.writeDatagram(last.datagram.data(), std::ssize(last.datagram), last.address.host,
                                 last.address.port);
        }
    }
}

} // namespace raft
