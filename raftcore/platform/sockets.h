// SPDX-License-Identifier: MIT
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

// What QUdpSocket does not offer. On Windows, a socket is not a descriptor, but it also fits an int.
namespace raft::platform {

int duplicateSocket(int socket); // -1 if that fails
void closeSocket(int socket);

struct Destination {
    std::array<std::uint8_t, 16> host{}; // an IPv4 address as ::ffff:a.b.c.d
    std::uint32_t scope = 0;             // the interface of a link-local address
    std::uint16_t port = 0;

    [[nodiscard]] bool isV4() const
    {
        constexpr std::array<std::uint8_t, 12> prefix{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF};
        return std::equal(prefix.begin(), prefix.end(), host.begin());
    }
};
// For a second thread. A QUdpSocket that is given an existing socket cannot do this: on Windows, Qt 6.4 then calls a
// function pointer that it has never set.
bool sendDatagram(int socket, std::string_view bytes, const Destination& to);

// When a datagram finds no receiver, Windows fails the sender's next receive. For us, that is only a lost packet.
// Returns false if the system still reports such errors.
bool ignoreUndelivered(int socket);

std::size_t grantedBufferBytes(std::size_t reported); // of the size that a socket reports for its buffer
bool hasDroppedDatagrams(int socket);                 // because its buffer was full; only Linux tells

} // namespace raft::platform
