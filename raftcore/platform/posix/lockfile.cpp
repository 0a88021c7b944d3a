// SPDX-License-Identifier: MIT
#include "raftcore/platform/lockfile.h"

#include "raftcore/platform/descriptors.h"

#include <cerrno>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace raft::platform {

LockFile::LockFile(std::string path)
    : m_path(std::move(path))
    , m_descriptor(::open(m_path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0666))
    , m_openError(m_descriptor < 0 ? errno : 0)
{
    if (m_openError == EACCES)
        m_descriptor = ::open(m_path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
}

LockFile::~LockFile()
{
    if (m_isClaimed && isAtPath(m_descriptor, m_path))
        ::unlink(m_path.c_str());
    ::flock(m_descriptor, LOCK_UN); // A forked child would keep it.
    if (isOpen())
        ::close(m_descriptor);
}

bool LockFile::lock() const
{
    return ::flock(m_descriptor, LOCK_EX | LOCK_NB) == 0;
}

bool LockFile::claim()
{
    m_isClaimed = isAtPath(m_descriptor, m_path);
    return m_isClaimed;
}

bool LockFile::setContents(std::string_view bytes) const
{
    return ::ftruncate(m_descriptor, 0) == 0 && writeAll(m_descriptor, bytes);
}

} // namespace raft::platform
