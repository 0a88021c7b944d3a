// SPDX-License-Identifier: MIT
#include "raftcore/platform/lockfile.h"

#include "raftcore/platform/descriptors.h"
#include "raftcore/platform/windows/win32.h"

#include <cerrno>

namespace raft::platform {

namespace {

// Nobody else can read a locked byte, but others must be able to read who holds the lock. So we lock a byte far beyond
// the end of the file, which is allowed.
constexpr std::uint64_t lockedByte = 1U << 30U;

// Without FILE_SHARE_DELETE, the file stays at its path for as long as anybody has it open.
constexpr DWORD lockSharing = FILE_SHARE_READ | FILE_SHARE_WRITE;

} // namespace

LockFile::LockFile(std::string path)
    : m_path(std::move(path))
    , m_descriptor(win32::openFile(m_path,
                                   {.access = GENERIC_READ | GENERIC_WRITE,
                                    .disposition = OPEN_ALWAYS,
                                    .flags = FILE_FLAG_OPEN_REPARSE_POINT,
                                    .sharing = lockSharing,
                                    .denial = win32::Denial::MayPass})) // The last holder may be deleting it.
    , m_openError(m_descriptor < 0 ? errno : 0)
{
    if (m_openError == EACCES)
        m_descriptor =
            win32::openFile(m_path, {.flags = FILE_FLAG_OPEN_REPARSE_POINT, .sharing = lockSharing});
}

LockFile::~LockFile()
{
    if (!isOpen())
        return;
    if (m_isClaimed) // If the file has to stay, it must not name us any more.
        win32::setSize(m_descriptor, 0);
    OVERLAPPED place = win32::at(lockedByte);
    UnlockFileEx(win32::handleOf(m_descriptor), 0, 1, 0,
                 &place); // Closing releases a lock only after some time.
    closeDescriptor(m_descriptor);
    if (m_isClaimed) // This fails if the next holder has opened the file already, as it must.
        win32::despiteReadOnly(m_path,
                               [this] { return DeleteFileW(win32::systemName(m_path).c_str()) != 0; });
}

bool LockFile::lock() const
{
    OVERLAPPED place = win32::at(lockedByte);
    constexpr DWORD flags = LOCKFILE_EXCLUSIVE_LOCK | LOCKFILE_FAIL_IMMEDIATELY;
    if (win32::check(LockFileEx(win32::handleOf(m_descriptor), flags, 0, 1, 0, &place) != 0))
        return true;
    if (errno == ETXTBSY)
        errno = EWOULDBLOCK;
    return false;
}

bool LockFile::claim()
{
    m_isClaimed = isAtPath(m_descriptor, m_path);
    return m_isClaimed;
}

bool LockFile::setContents(std::string_view bytes) const
{
    return win32::setSize(m_descriptor, 0) && writeAll(m_descriptor, bytes);
}

} // namespace raft::platform
