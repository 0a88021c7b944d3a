// SPDX-License-Identifier: MIT
#include "raftcore/platform/descriptors.h"

#include "raftcore/platform/location.h"
#include "raftcore/platform/process.h"
#include "raftcore/platform/windows/win32.h"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <io.h>

namespace raft::platform {

int openForReading(const std::string& path)
{
    return win32::openFile(path, {});
}

std::FILE* openStreamForReading(const std::string& path)
{
    const int descriptor = openForReading(path);
    return descriptor < 0 ? nullptr : _fdopen(descriptor, "rb");
}

// The copy that _dup() makes would be inherited.
int duplicate(int descriptor)
{
    HANDLE original = win32::handleOf(descriptor), self = GetCurrentProcess();
    if (original == INVALID_HANDLE_VALUE) { // DuplicateHandle() takes this value for the process itself.
        errno = EBADF;
        return -1;
    }
    HANDLE copy = nullptr;
    if (!win32::check(DuplicateHandle(self, original, self, &copy, 0, FALSE, DUPLICATE_SAME_ACCESS) != 0))
        return -1;
    return _open_osfhandle(reinterpret_cast<std::intptr_t>(copy), _O_BINARY | _O_NOINHERIT);
}

bool closeDescriptor(int descriptor)
{
    return descriptor >= 0 && _close(descriptor) == 0;
}

bool isReadable(const std::string& path)
{
    if (Location::ofInput(path).isPipe())
        return true; // Opening it would use up its writer.
    return closeDescriptor(win32::openFile(path, {.flags = FILE_FLAG_BACKUP_SEMANTICS}));
}

bool isPrivate(int /*descriptor*/)
{
    return true; // The folders of a user's profile pass their access rights on.
}

bool belongsToOtherUser(const std::string& /*path*/)
{
    return false;
}

bool isAtPath(int descriptor, const std::string& /*path*/)
{
    return descriptor >= 0;
}

void holdSharedLock(int /*descriptor*/, std::int64_t /*offset*/, std::int64_t /*length*/) { }

std::uint64_t regularFileSize(int descriptor)
{
    HANDLE file = win32::handleOf(descriptor);
    LARGE_INTEGER size{};
    const bool isRegular = GetFileType(file) == FILE_TYPE_DISK && GetFileSizeEx(file, &size) != 0;
    return isRegular ? static_cast<std::uint64_t>(size.QuadPart) : 0;
}

std::uint64_t positionIn(int descriptor)
{
    return static_cast<std::uint64_t>(std::max<std::int64_t>(_telli64(descriptor), 0));
}

bool writeAll(int descriptor, std::string_view bytes)
{
    if (isTerminal(descriptor)) { // In UTF-16, the text does not depend on the console's code page.
        const std::wstring text = win32::wide(bytes);
        DWORD count = 0;
        return win32::check(WriteConsoleW(win32::handleOf(descriptor), text.data(),
                                          static_cast<DWORD>(text.size()), &count, nullptr)
                            != 0);
    }
    constexpr std::size_t maxBytesAtOnce = 1U << 24U;
    while (!bytes.empty()) {
        const auto size = static_cast<DWORD>(std::min(bytes.size(), maxBytesAtOnce));
        DWORD count = 0;
        if (!win32::check(WriteFile(win32::handleOf(descriptor), bytes.data(), size, &count, nullptr) != 0)) {
            if (errno == EPIPE)
                win32::noteBrokenPipe();
            return false;
        }
        bytes.remove_prefix(count);
    }
    return true;
}

// Making a file longer claims the space, unless it is sparse or compressed.
bool reserve(int descriptor, std::uint64_t size)
{
    return size <= regularFileSize(descriptor) || win32::setSize(descriptor, size);
}

bool flushToDisk(int descriptor)
{
    return win32::check(FlushFileBuffers(win32::handleOf(descriptor)) != 0);
}

bool flushToDisk(const std::string& path)
{
    const DWORD attributes = GetFileAttributesW(win32::systemName(path).c_str());
    if (!win32::check(attributes != INVALID_FILE_ATTRIBUTES))
        return false;
    const auto flush = [&path] { // A flush needs the right to write.
        const int descriptor =
            win32::openFile(path, {.access = GENERIC_WRITE, .flags = FILE_FLAG_BACKUP_SEMANTICS});
        if (descriptor < 0)
            return false;
        const bool isFlushed = flushToDisk(descriptor);
        win32::closeKeepingError(descriptor);
        return isFlushed;
    };
    if ((attributes & FILE_ATTRIBUTE_DIRECTORY) == 0)
        return win32::despiteReadOnly(path, flush);
    // Windows does not promise that a directory can be flushed, so moveFile() also writes through.
    flush();
    return true;
}

} // namespace raft::platform
