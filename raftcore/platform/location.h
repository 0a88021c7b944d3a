// SPDX-License-Identifier: MIT
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <sys/stat.h>

namespace raft::platform {

// Where a path leads, however it is spelled.
struct Location {
    static Location ofInput(const std::string& name);  // "-" is standard input
    static Location ofOutput(const std::string& name); // "-" is standard output

    // Also true for hard links, and for files that do not exist yet. Devices such as /dev/null can be shared.
    bool isSameFile(const Location& other) const;
    bool isRegularFile() const { return status && S_ISREG(status->st_mode); }
    bool isPipe() const { return status && S_ISFIFO(status->st_mode); }
    bool isStandardOutput() const;

    std::string path;                  // absolute, with symbolic links resolved
    int descriptor = -1;               // for "-", /dev/stdout, /dev/fd/3 and the like
    std::optional<struct stat> status; // if the file exists
    int error = 0;                     // otherwise errno
    // The volume and the file's number on it. It is set only on Windows, where `status` has nothing but the type.
    std::array<std::uint64_t, 2> identity{};
};

} // namespace raft::platform
