// SPDX-License-Identifier: MIT
#include "raftcore/platform/replacement.h"

#include "raftcore/platform/descriptors.h"
#include "raftcore/platform/paths.h"
#include "raftcore/platform/windows/win32.h"

#include <cerrno>
#include <utility>
#include <vector>

namespace raft::platform {

namespace {

// The list of who may use the file, as a security descriptor. It is empty if the file system has no such lists.
std::vector<std::byte> permissionsOf(const std::string& path)
{
    const std::wstring name = win32::systemName(path);
    DWORD size = 0;
    GetFileSecurityW(name.c_str(), DACL_SECURITY_INFORMATION, nullptr, 0, &size);
    std::vector<std::byte> bytes(size);
    if (size == 0
        || GetFileSecurityW(name.c_str(), DACL_SECURITY_INFORMATION, bytes.data(), size, &size) == 0)
        bytes.clear();
    return bytes;
}

} // namespace

Replacement::~Replacement()
{
    closeDescriptor(m_descriptor);
    if (!isDirect())
        removeFile(m_temporary);
}

bool Replacement::open()
{
    if (const int given = m_target.isStandardOutput() ? standardOutput : m_target.descriptor; given >= 0) {
        m_descriptor = duplicate(given);
        return m_descriptor >= 0;
    }
    const std::size_t name = m_target.path.rfind('/') + 1;
    const std::string folder = m_target.path.substr(0, name);
    // The temporary name would be accepted, and the real one refused only at the end. A colon would even be accepted,
    // as the name of a hidden stream in another file.
    if (m_target.path.find_first_of(R"(<>:"|?*)", name) != std::string::npos) {
        errno = EILSEQ;
        return false;
    }
    if (!m_target.status) {
        errno = m_target.error;
        return m_target.error == ENOENT && openTemporary(folder);
    }
    // For a regular file, this is only a test. It fails while a spreadsheet has the file open, for example.
    m_descriptor = win32::openFile(m_target.path, {.access = GENERIC_WRITE});
    if (m_descriptor < 0 || !m_target.isRegularFile())
        return m_descriptor >= 0;
    closeDescriptor(std::exchange(m_descriptor, -1));
    return openTemporary(folder) || (errno == EACCES && openTemporary(win32::temporaryFolder()));
}

bool Replacement::openTemporary(const std::string& folder)
{
    std::string name = folder + ".raftarium-" + win32::randomDigits();
    std::vector<std::byte> permissions =
        m_target.status ? permissionsOf(m_target.path) : std::vector<std::byte>();
    SECURITY_ATTRIBUTES security{sizeof security, permissions.empty() ? nullptr : permissions.data(), FALSE};
    m_descriptor = win32::openFile(
        name, {.access = GENERIC_READ | GENERIC_WRITE, .disposition = CREATE_NEW, .security = &security});
    if (m_descriptor >= 0)
        m_temporary = std::move(name);
    return m_descriptor >= 0;
}

bool Replacement::nameTemporary()
{
    return !m_isUnnamed; // Windows has no files without a name.
}

bool Replacement::replaceTarget()
{
    if (isDirect())
        return true;
    // Without the flush, a power failure could leave an empty file in place of the old one.
    if (m_target.status && !flushToDisk(m_descriptor) && errno != ENOTSUP)
        return false;
    if (!moveFile(m_temporary, m_target.path)) {
        const bool isPinned = m_target.status && (errno == EACCES || errno == ETXTBSY || errno == EXDEV);
        if (!isPinned || !copyToTarget())
            return false;
        removeFile(m_temporary);
    }
    m_temporary.clear();
    return true;
}

// For a writable file that cannot be replaced: its folder is read-only, or another program is reading it.
bool Replacement::copyToTarget()
{
    const int target = win32::openFile(m_target.path, {.access = GENERIC_WRITE});
    if (target < 0)
        return false;
    // Setting the size claims the room first, so a full disk leaves the old contents as they are.
    const std::uint64_t size = regularFileSize(m_descriptor);
    bool isFine = win32::setSize(target, size);
    constexpr DWORD blockBytes = 128U << 10U;
    std::string block(blockBytes, '\0');
    DWORD count = 0;
    for (std::uint64_t offset = 0; isFine && offset < size; offset += count) {
        OVERLAPPED place = win32::at(offset);
        isFine = win32::check(
                     ReadFile(win32::handleOf(m_descriptor), block.data(), blockBytes, &count, &place) != 0)
            && writeAll(target, {block.data(), count});
    }
    win32::closeKeepingError(std::exchange(m_descriptor, target));
    return isFine;
}

bool Replacement::finish()
{
    return closeDescriptor(std::exchange(m_descriptor, -1));
}

} // namespace raft::platform
