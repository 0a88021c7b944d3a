// SPDX-License-Identifier: MIT
#include "raftcore/platform/descriptors.h"

#include <cerrno>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace raft::platform {

int openForReading(const std::string& path)
{
    return ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
}

std::FILE* openStreamForReading(const std::string& path)
{
    const int descriptor = openForReading(path);
    return descriptor < 0 ? nullptr : ::fdopen(descriptor, "rb");
}

int duplicate(int descriptor)
{
    return ::fcntl(descriptor, F_DUPFD_CLOEXEC, 0);
}

bool closeDescriptor(int descriptor)
{
    return ::close(descriptor) == 0;
}

std::optional<std::array<int, 2>> makePipe()
{
    std::array<int, 2> ends{};
    if (::pipe(ends.data()) != 0)
        return std::nullopt;
    for (const int end : ends) {
        ::fcntl(end, F_SETFD, FD_CLOEXEC);
        ::fcntl(end, F_SETFL, O_NONBLOCK);
    }
    return ends;
}

bool isReadable(const std::string& path)
{
    return ::access(path.c_str(), R_OK) == 0;
}

bool isPrivate(int descriptor)
{
    struct stat status = {};
    return ::fstat(descriptor, &status) == 0 && status.st_uid == ::geteuid()
        && (status.st_mode & static_cast<mode_t>(S_IRWXG | S_IRWXO)) == 0;
}

bool belongsToOtherUser(const std::string& path)
{
    struct stat status = {};
    return ::stat(path.c_str(), &status) == 0 && status.st_uid != ::geteuid();
}

bool isAtPath(int descriptor, const std::string& path)
{
#ifdef STATX_INO // Once stat() has read a file's times, Linux spends a part of the next write on exact ones.
    struct statx opened = {}, named = {};
    return ::statx(descriptor, "", AT_EMPTY_PATH, STATX_INO, &opened) == 0
        && ::statx(AT_FDCWD, path.c_str(), 0, STATX_INO, &named) == 0
        && opened.stx_dev_major == named.stx_dev_major && opened.stx_dev_minor == named.stx_dev_minor
        && opened.stx_ino == named.stx_ino;
#else
    struct stat opened = {}, named = {};
    return ::fstat(descriptor, &opened) == 0 && ::stat(path.c_str(), &named) == 0
        && opened.st_dev == named.st_dev && opened.st_ino == named.st_ino;
#endif
}

void holdSharedLock([[maybe_unused]] int descriptor, [[maybe_unused]] std::int64_t offset,
                    [[maybe_unused]] std::int64_t length)
{
#ifdef F_OFD_SETLK
    struct flock lock = {};
    lock.l_type = F_RDLCK;
    lock.l_whence = SEEK_SET;
    lock.l_start = offset;
    lock.l_len = length;
    ::fcntl(descriptor, F_OFD_SETLK, &lock);
#endif
}

std::uint64_t regularFileSize(int descriptor)
{
    struct stat status = {};
    const bool isRegular = ::fstat(descriptor, &status) == 0 && S_ISREG(status.st_mode);
    return isRegular ? static_cast<std::uint64_t>(status.st_size) : 0;
}

std::uint64_t positionIn(int descriptor)
{
    const off_t position = ::lseek(descriptor, 0, SEEK_CUR);
    return position < 0 ? 0 : static_cast<std::uint64_t>(position);
}

bool writeAll(int descriptor, std::string_view bytes)
{
    while (!bytes.empty()) {
        const ssize_t count = ::write(descriptor, bytes.data(), bytes.size());
        if (count >= 0)
            bytes.remove_prefix(static_cast<std::size_t>(count));
        else if (errno != EINTR)
            return false;
    }
    return true;
}

bool reserve(int descriptor, std::uint64_t size)
{
    const std::uint64_t present = regularFileSize(descriptor);
    if (size <= present)
        return true;
#ifdef __APPLE__
    fstore_t request{F_ALLOCATEALL, F_PEOFPOSMODE, 0, static_cast<off_t>(size - present), 0};
    return ::fcntl(descriptor, F_PREALLOCATE, &request) != -1
        && ::ftruncate(descriptor, static_cast<off_t>(size)) == 0;
#else
    errno = ::posix_fallocate(descriptor, static_cast<off_t>(present), static_cast<off_t>(size - present));
    return errno == 0;
#endif
}

bool flushToDisk(int descriptor)
{
#ifdef F_FULLFSYNC
    // On macOS, fsync() leaves the data in the drive's cache. Some file systems offer nothing better.
    if (::fcntl(descriptor, F_FULLFSYNC) != -1)
        return true;
    if (errno != ENOTSUP && errno != ENOTTY && errno != EINVAL)
        return false;
#endif
    return ::fsync(descriptor) == 0;
}

bool flushToDisk(const std::string& path)
{
    const int descriptor = openForReading(path);
    if (descriptor < 0)
        return false;
    const bool isFlushed = flushToDisk(descriptor);
    const int reason = errno;
    ::close(descriptor);
    errno = reason;
    return isFlushed;
}

} // namespace raft::platform
