// SPDX-License-Identifier: MIT
#include "raftcore/platform/sockets.h"

#include "raftcore/platform/descriptors.h"

#include <cstring>
#include <netinet/in.h>
#include <sys/socket.h>

#ifdef __linux__
#include <linux/sock_diag.h>
#endif

namespace raft::platform {

int duplicateSocket(int socket)
{
    return duplicate(socket);
}

void closeSocket(int socket)
{
    closeDescriptor(socket);
}

bool sendDatagram(int socket, std::string_view bytes, const Destination& to)
{
    sockaddr_in6 v6{}; // It has room for both kinds of address.
    socklen_t size = sizeof v6;
    if (::getsockname(socket, reinterpret_cast<sockaddr*>(&v6), &size) != 0)
        return false;
    const auto sendTo = [&](const auto& address) {
        return ::sendto(socket, bytes.data(), bytes.size(), 0, reinterpret_cast<const sockaddr*>(&address),
                        sizeof address)
            >= 0;
    };
    if (v6.sin6_family == AF_INET6) {
        v6.sin6_port = htons(to.port);
        v6.sin6_scope_id = to.scope;
        std::memcpy(&v6.sin6_addr, to.host.data(), sizeof v6.sin6_addr);
        return sendTo(v6);
    }
    sockaddr_in v4{};
    v4.sin_family = AF_INET;
    v4.sin_port = htons(to.port);
    std::memcpy(&v4.sin_addr, &to.host[to.host.size() - sizeof v4.sin_addr], sizeof v4.sin_addr);
    return to.isV4() && sendTo(v4);
}

bool ignoreUndelivered(int /*socket*/)
{
    return true; // Only a connected socket gets such errors.
}

std::size_t grantedBufferBytes(std::size_t reported)
{
#ifdef __linux__
    return reported / 2; // Linux doubles the size to allow for its own bookkeeping.
#else
    return reported;
#endif
}

bool hasDroppedDatagrams([[maybe_unused]] int socket)
{
#ifdef __linux__
    std::array<std::uint32_t, SK_MEMINFO_VARS> counters{};
    socklen_t size = sizeof counters;
    return ::getsockopt(socket, SOL_SOCKET, SO_MEMINFO, counters.data(), &size) == 0
        && counters[SK_MEMINFO_DROPS] > 0;
#else
    return false;
#endif
}

} // namespace raft::platform
