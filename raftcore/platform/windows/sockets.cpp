// SPDX-License-Identifier: MIT
#include "raftcore/platform/sockets.h"

#include "raftcore/platform/windows/win32.h"

#include <cstring>
#include <ws2tcpip.h>

namespace raft::platform {

int duplicateSocket(int socket)
{
    WSAPROTOCOL_INFOW protocol{};
    if (WSADuplicateSocketW(static_cast<SOCKET>(socket), GetCurrentProcessId(), &protocol) != 0)
        return -1;
    return static_cast<int>(WSASocketW(FROM_PROTOCOL_INFO, FROM_PROTOCOL_INFO, FROM_PROTOCOL_INFO, &protocol,
                                       0, WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT));
}

void closeSocket(int socket)
{
    closesocket(static_cast<SOCKET>(socket));
}

bool sendDatagram(int socket, std::string_view bytes, const Destination& to)
{
    sockaddr_in6 v6{}; // It has room for both kinds of address.
    int size = sizeof v6;
    if (::getsockname(static_cast<SOCKET>(socket), reinterpret_cast<sockaddr*>(&v6), &size) != 0)
        return false;
    const auto sendTo = [&](const auto& address) {
        return ::sendto(static_cast<SOCKET>(socket), bytes.data(), static_cast<int>(bytes.size()), 0,
                        reinterpret_cast<const sockaddr*>(&address), sizeof address)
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

// Qt switches the first of these reports on when it makes a socket, so this must come after that.
bool ignoreUndelivered(int socket)
{
    // SIO_UDP_CONNRESET and SIO_UDP_NETRESET; MinGW's headers lack the second.
    constexpr DWORD portUnreachable = IOC_IN | IOC_VENDOR | 12U,
                    timeToLiveExpired = IOC_IN | IOC_VENDOR | 15U;
    const auto switchOff = [socket](DWORD report) {
        BOOL isOn = FALSE;
        DWORD size = 0;
        return WSAIoctl(static_cast<SOCKET>(socket), report, &isOn, sizeof isOn, nullptr, 0, &size, nullptr,
                        nullptr)
            == 0;
    };
    const bool isFirstOff = switchOff(portUnreachable);
    return switchOff(timeToLiveExpired) && isFirstOff;
}

std::size_t grantedBufferBytes(std::size_t reported)
{
    return reported;
}

bool hasDroppedDatagrams(int /*socket*/)
{
    return false;
}

} // namespace raft::platform
