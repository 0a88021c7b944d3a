// SPDX-License-Identifier: MIT
#include "raftcore/platform/paths.h"

#include <cerrno>
#include <cstdio>
#include <fcntl.h>
#include <unistd.h>

namespace raft::platform {

std::filesystem::path toPath(const std::string& name)
{
    return name;
}

std::string toName(const std::filesystem::path& path)
{
    return path.native();
}

bool moveFile(const std::string& from, const std::string& to)
{
    return std::rename(from.c_str(), to.c_str()) == 0;
}

bool moveToFreeName(const std::string& from, const std::string& to)
{
    if (::link(from.c_str(), to.c_str()) == 0) {
        removeFile(from); // The file has its new name even if this fails.
        return true;
    }
    // Some file systems, such as FAT, have no links. There an empty file claims the name.
    const int claim = ::open(to.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (claim < 0)
        return false;
    ::close(claim);
    if (moveFile(from, to))
        return true;
    const int reason = errno;
    removeFile(to);
    errno = reason;
    return false;
}

bool removeFile(const std::string& path)
{
    return ::unlink(path.c_str()) == 0;
}

bool shellExpandsWildcards()
{
    return true;
}

} // namespace raft::platform
