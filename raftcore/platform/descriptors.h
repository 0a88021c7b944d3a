// SPDX-License-Identifier: MIT
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

// Open files, pipes and sockets. A call that fails returns false or -1, and sets errno. No descriptor that is made
// here is inherited by other programs.
namespace raft::platform {

constexpr int standardInput = 0, standardOutput = 1, standardError = 2;

int openForReading(const std::string& path);
int duplicate(int descriptor);
bool closeDescriptor(int descriptor);
std::optional<std::array<int, 2>> makePipe(); // The ends for reading and for writing. Neither blocks.

bool isReadable(const std::string& path);
std::uint64_t regularFileSize(int descriptor); // 0 for anything else
bool writeAll(int descriptor, std::string_view bytes);

// Claims disk space for the first `size` bytes of a file, and makes it that long if it is shorter.
bool reserve(int descriptor, std::uint64_t size);
// These return once the data would survive a power failure.
bool flushToDisk(int descriptor);
bool flushToDisk(const std::string& path); // a file or a directory

std::size_t grantedBufferBytes(std::size_t reported); // of the size that a socket reports for its buffer
bool hasDroppedDatagrams(int socket);                 // because its buffer was full; only Linux tells

} // namespace raft::platform
