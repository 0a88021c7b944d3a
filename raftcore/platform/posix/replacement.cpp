// SPDX-License-Identifier: MIT
#include "raftcore/platform/replacement.h"

#include "raftcore/platform/descriptors.h"

#include <cerrno>
#include <cstdio>
#include <fcntl.h>
#include <filesystem>
#include <random>
#include <unistd.h>
#include <utility>

namespace raft::platform {

Replacement::~Replacement()
{
    if (!isDirect() && !m_isUnnamed)
        unlink(m_temporary.c_str());
    if (m_descriptor >= 0)
        close(m_descriptor);
}

bool Replacement::open()
{
    // Opening /dev/stdout again would lose the position, and the append mode of ">>".
    if (const int given = m_target.isStandardOutput() ? STDOUT_FILENO : m_target.descriptor; given >= 0) {
        m_descriptor = duplicate(given);
        return m_descriptor >= 0;
    }
    const std::string folder = std::filesystem::path(m_target.path).parent_path();
    if (!m_target.status) {
        errno = m_target.error;
        return m_target.error == ENOENT && openTemporary(folder);
    }
    if (!m_target.isRegularFile()) {
        m_descriptor = ::open(m_target.path.c_str(), O_WRONLY | O_CLOEXEC | O_NOCTTY);
        return m_descriptor >= 0;
    }
    if (access(m_target.path.c_str(), W_OK) != 0)
        return false;
    if (access(folder.c_str(), W_OK) != 0) {
        std::error_code error;
        return openTemporary(std::filesystem::temp_directory_path(error));
    }
    if (!openTemporary(folder))
        return false;
    // Only root can keep another owner, and some file systems have no permissions. Neither is an error.
    if (fchown(m_descriptor, m_target.status->st_uid, m_target.status->st_gid) != 0)
        (void)!fchown(m_descriptor, static_cast<uid_t>(-1), m_target.status->st_gid);
    fchmod(m_descriptor, m_target.status->st_mode & 0777U);
    return true;
}

bool Replacement::openTemporary(const std::string& folder)
{
    std::random_device random;
    std::string name = folder + "/.raftarium-" + std::to_string(random()) + std::to_string(random());
    const mode_t mode = m_target.status ? 0600 : 0666;
#ifdef O_TMPFILE // An unnamed file leaves nothing behind even if the program is killed.
    if (access("/proc/self/fd", F_OK) == 0)
        m_descriptor = ::open(folder.c_str(), O_TMPFILE | O_RDWR | O_CLOEXEC, mode);
#endif
    m_isUnnamed = m_descriptor >= 0;
    if (!m_isUnnamed)
        m_descriptor = ::open(name.c_str(), O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, mode);
    if (m_descriptor >= 0)
        m_temporary = std::move(name);
    return m_descriptor >= 0;
}

bool Replacement::nameTemporary()
{
    const std::string self = "/proc/self/fd/" + std::to_string(m_descriptor);
    if (m_isUnnamed)
        m_isUnnamed = linkat(AT_FDCWD, self.c_str(), AT_FDCWD, m_temporary.c_str(), AT_SYMLINK_FOLLOW) != 0;
    return !m_isUnnamed;
}

bool Replacement::replaceTarget()
{
    if (m_temporary.empty())
        return true;
    // A network file system may report a full disk or an exceeded quota only when a descriptor is closed.
    if (const int copy = duplicate(m_descriptor); copy >= 0 && close(copy) != 0)
        return false;
    // Without fsync, a power failure could leave an empty file in place of the old one.
    if ((m_target.status && !flushToDisk(m_descriptor) && errno != EINVAL) || !nameTemporary())
        return false;
    if (std::rename(m_temporary.c_str(), m_target.path.c_str()) != 0) {
        const bool isPinned = errno == EACCES || errno == EPERM || errno == EBUSY || errno == EXDEV;
        if (!isPinned || !copyToTarget())
            return false;
        unlink(m_temporary.c_str());
    }
    m_temporary.clear();
    return true;
}

// For a writable file that cannot be replaced: its directory is read-only, or a container mounts it.
bool Replacement::copyToTarget()
{
    const int target = ::open(m_target.path.c_str(), O_WRONLY | O_CLOEXEC);
    if (target < 0)
        return false;
    // The room is claimed first, so that a full disk leaves the old contents as they are.
    const off_t oldSize = lseek(target, 0, SEEK_END), size = lseek(m_descriptor, 0, SEEK_END);
    const int refusal = reserve(target, static_cast<std::uint64_t>(size)) ? 0 : errno;
    const bool hasRoom = refusal != ENOSPC && refusal != EDQUOT && refusal != EFBIG;
    if (ftruncate(target, hasRoom ? size : oldSize) != 0 || lseek(target, 0, SEEK_SET) != 0 || !hasRoom) {
        const int reason = hasRoom ? errno : refusal;
        close(target);
        errno = reason;
        return false;
    }
    constexpr std::size_t blockBytes = 128U << 10U;
    std::string block(blockBytes, '\0');
    ssize_t count = 0;
    for (off_t offset = 0; (count = pread(m_descriptor, block.data(), block.size(), offset)) > 0;
         offset += count) {
        if (!writeAll(target, {block.data(), static_cast<std::size_t>(count)}))
            break;
    }
    const int reason = errno;
    close(std::exchange(m_descriptor, target));
    errno = reason;
    return count == 0;
}

bool Replacement::finish()
{
    return close(std::exchange(m_descriptor, -1)) == 0;
}

} // namespace raft::platform
