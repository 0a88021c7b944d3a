// SPDX-License-Identifier: MIT
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <optional>
#include <string>
#include <string_view>

// Open files and pipes. A call that fails returns false or -1, and sets errno. No descriptor that is made
// here is inherited by other programs.
namespace raft::platform {

constexpr int standardInput = 0, standardOutput = 1, standardError = 2;

int openForReading(const std::string& path);
std::FILE* openStreamForReading(const std::string& path); // in binary mode; null if that fails
int duplicate(int descriptor);
bool closeDescriptor(int descriptor);
// The ends for reading and for writing. Neither blocks. Windows does not have this function.
std::optional<std::array<int, 2>> makePipe();

bool isReadable(const std::string& path);
// Whether the file belongs to this process's user, and gives nobody else a right. Windows always says yes.
bool isPrivate(int descriptor);
bool belongsToOtherUser(const std::string& path); // Windows always says no.
// Whether `path` still names this open file. Windows always says yes: nobody can remove a file there that we keep open.
bool isAtPath(int descriptor, const std::string& path);
// Takes a shared lock on these bytes, which lasts until this descriptor is closed. An ordinary POSIX lock ends when the
// process closes any descriptor of the file. It does nothing on Windows, whose locks all last, or where the kernel lacks it.
void holdSharedLock(int descriptor, std::int64_t offset, std::int64_t length);
std::uint64_t regularFileSize(int descriptor); // 0 for anything else
std::uint64_t positionIn(int descriptor);      // of a regular file
bool writeAll(int descriptor, std::string_view bytes);

// Claims disk space for the first `size` bytes of a file, and makes it that long if it is shorter.
bool reserve(int descriptor, std::uint64_t size);
// These return once the data would survive a power failure.
bool flushToDisk(int descriptor);
bool flushToDisk(const std::string& path); // a file or a directory

} // namespace raft::platform
