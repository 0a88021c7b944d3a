// SPDX-License-Identifier: MIT
#include "raftcore/platform/location.h"

#include <cerrno>
#include <charconv>
#include <filesystem>
#include <unistd.h>

namespace raft::platform {

namespace {

// Follows links one at a time: canonical() fails on a link to a file that does not exist yet, and it
// would hide that /dev/stdout is an open descriptor.
void followLinks(const std::string& name, Location& location)
{
    namespace fs = std::filesystem;
    constexpr int maxLinks = 40; // as in Linux
    std::error_code error;
    const fs::path descriptors = fs::canonical("/dev/fd", error);
    fs::path path = fs::absolute(name, error);
    for (int links = 0; links < maxLinks; ++links) {
        const fs::path folder = fs::weakly_canonical(path.parent_path(), error);
        if (error)
            break;
        const std::string file = path.filename();
        path = folder / file;
        if (folder == descriptors) {
            std::from_chars(file.data(), file.data() + file.size(), location.descriptor);
            break;
        }
        const fs::path target = fs::read_symlink(path, error);
        if (error)
            break;
        path = folder / target;
    }
    location.path = path;
}

Location locate(const std::string& name, int standardStream)
{
    Location location;
    if (name == "-")
        location.descriptor = standardStream;
    else
        followLinks(name, location);
    struct stat status = {};
    if ((location.descriptor >= 0 ? fstat(location.descriptor, &status)
                                  : stat(location.path.c_str(), &status))
        == 0)
        location.status = status;
    else
        location.error = errno;
    return location;
}

} // namespace

Location Location::ofInput(const std::string& name)
{
    return locate(name, STDIN_FILENO);
}

Location Location::ofOutput(const std::string& name)
{
    return locate(name, STDOUT_FILENO);
}

bool Location::isSameFile(const Location& other) const
{
    if (descriptor >= 0 && descriptor == other.descriptor)
        return true;
    if (!status || !other.status)
        return !path.empty() && path == other.path;
    return (isRegularFile() || isPipe()) && status->st_dev == other.status->st_dev
        && status->st_ino == other.status->st_ino;
}

bool Location::isStandardOutput() const
{
    return isSameFile(ofOutput("-"));
}

} // namespace raft::platform
