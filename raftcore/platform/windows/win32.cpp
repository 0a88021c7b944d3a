// SPDX-License-Identifier: MIT
#include "raftcore/platform/windows/win32.h"

#include <array>
#include <cerrno>
#include <fcntl.h>
#include <io.h>
#include <random>

namespace raft::platform::win32 {

namespace {

int errnoOf(DWORD error)
{
    switch (error) {
    case ERROR_FILE_NOT_FOUND:
    case ERROR_PATH_NOT_FOUND:
    case ERROR_INVALID_DRIVE:
    case ERROR_BAD_NETPATH:
    case ERROR_BAD_NET_NAME:
        return ENOENT;
    case ERROR_ACCESS_DENIED:
    case ERROR_NETWORK_ACCESS_DENIED:
        return EACCES;
    case ERROR_SHARING_VIOLATION:
    case ERROR_LOCK_VIOLATION:
    case ERROR_USER_MAPPED_FILE:
    case ERROR_DELETE_PENDING:
        return ETXTBSY;
    case ERROR_DISK_FULL:
    case ERROR_HANDLE_DISK_FULL:
        return ENOSPC;
    case EDQUOT: // It has the number of ERROR_DISK_QUOTA_EXCEEDED.
        return EDQUOT;
    case ERROR_FILE_TOO_LARGE:
        return EFBIG;
    case ERROR_WRITE_PROTECT:
        return EROFS;
    case ERROR_FILE_EXISTS:
    case ERROR_ALREADY_EXISTS:
        return EEXIST;
    case ERROR_DIRECTORY:
        return ENOTDIR;
    case ERROR_DIR_NOT_EMPTY:
        return ENOTEMPTY;
    case ERROR_NOT_SAME_DEVICE:
        return EXDEV;
    case ERROR_INVALID_NAME:
    case ERROR_BAD_PATHNAME:
        return EILSEQ;
    case ERROR_FILENAME_EXCED_RANGE:
        return ENAMETOOLONG;
    case ERROR_CANT_RESOLVE_FILENAME:
        return ELOOP;
    case ERROR_TOO_MANY_OPEN_FILES:
        return EMFILE;
    case ERROR_NOT_ENOUGH_MEMORY:
    case ERROR_OUTOFMEMORY:
        return ENOMEM;
    case ERROR_BROKEN_PIPE:
    case ERROR_NO_DATA:
    case ERROR_PIPE_NOT_CONNECTED:
        return EPIPE;
    case ERROR_INVALID_HANDLE:
        return EBADF;
    case ERROR_INVALID_FUNCTION:
    case ERROR_NOT_SUPPORTED:
        return ENOTSUP;
    default:
        return EIO;
    }
}

} // namespace

std::wstring wide(std::string_view utf8)
{
    std::wstring text(utf8.size(), L'\0');
    text.resize(static_cast<std::size_t>(MultiByteToWideChar(
        CP_UTF8, 0, utf8.data(), static_cast<int>(utf8.size()), text.data(), static_cast<int>(text.size()))));
    return text;
}

std::string narrow(std::wstring_view utf16)
{
    std::string text(3 * utf16.size(), '\0'); // One unit of UTF-16 never takes more than three bytes.
    text.resize(static_cast<std::size_t>(
        WideCharToMultiByte(CP_UTF8, 0, utf16.data(), static_cast<int>(utf16.size()), text.data(),
                            static_cast<int>(text.size()), nullptr, nullptr)));
    return text;
}

std::wstring fullName(const std::string& path)
{
    std::wstring given = wide(path);
    std::wstring name(GetFullPathNameW(given.c_str(), 0, nullptr, nullptr), L'\0');
    const DWORD size = GetFullPathNameW(given.c_str(), static_cast<DWORD>(name.size()), name.data(), nullptr);
    return size == 0 || size >= name.size() ? given : name.substr(0, size);
}

std::wstring systemName(const std::string& path)
{
    std::wstring name = fullName(path);
    if (name.size() < MAX_PATH || name.starts_with(LR"(\\?\)") || name.starts_with(LR"(\\.\)"))
        return name;
    return name.starts_with(LR"(\\)") ? LR"(\\?\UNC)" + name.substr(1) : LR"(\\?\)" + name;
}

bool check(bool succeeded)
{
    if (!succeeded)
        errno = errnoOf(GetLastError());
    return succeeded;
}

bool retryWhileInUse(Denial denial, const std::function<bool()>& call)
{
    // A scanner holds a small file for some milliseconds. SQLite waits about as long as we do.
    constexpr int attempts = 40;
    constexpr DWORD pauseMilliseconds = 25;
    for (int attempt = 1; !check(call()); ++attempt) {
        if (attempt == attempts || (errno != ETXTBSY && (errno != EACCES || denial == Denial::IsFinal)))
            return false;
        Sleep(pauseMilliseconds);
    }
    return true;
}

int openFile(const std::string& path, const Opening& opening)
{
    const std::wstring name = systemName(path);
    HANDLE file = INVALID_HANDLE_VALUE;
    const auto create = [&] {
        file = CreateFileW(name.c_str(), opening.access, opening.sharing, opening.security,
                           opening.disposition, opening.flags, nullptr);
        return file != INVALID_HANDLE_VALUE;
    };
    if (!retryWhileInUse(opening.denial, create)) {
        const DWORD attributes = GetFileAttributesW(name.c_str());
        if (attributes != INVALID_FILE_ATTRIBUTES && (attributes & FILE_ATTRIBUTE_DIRECTORY) != 0
            && (opening.flags & FILE_FLAG_BACKUP_SEMANTICS) == 0)
            errno = EISDIR;
        return -1;
    }
    const int descriptor = _open_osfhandle(reinterpret_cast<std::intptr_t>(file), _O_BINARY | _O_NOINHERIT);
    if (descriptor < 0)
        CloseHandle(file);
    return descriptor;
}

void closeKeepingError(int descriptor)
{
    const int reason = errno;
    _close(descriptor);
    errno = reason;
}

HANDLE handleOf(int descriptor)
{
    return descriptor < 0 ? INVALID_HANDLE_VALUE : reinterpret_cast<HANDLE>(_get_osfhandle(descriptor));
}

OVERLAPPED at(std::uint64_t offset)
{
    OVERLAPPED place{};
    place.Offset = static_cast<DWORD>(offset);
    place.OffsetHigh = static_cast<DWORD>(offset >> 32U);
    return place;
}

bool setSize(int descriptor, std::uint64_t size)
{
    FILE_END_OF_FILE_INFO end{};
    end.EndOfFile.QuadPart = static_cast<LONGLONG>(size);
    return check(SetFileInformationByHandle(handleOf(descriptor), FileEndOfFileInfo, &end, sizeof end) != 0);
}

bool despiteReadOnly(const std::string& path, const std::function<bool()>& action)
{
    const std::wstring name = systemName(path);
    const DWORD attributes = GetFileAttributesW(name.c_str());
    if (attributes == INVALID_FILE_ATTRIBUTES || (attributes & FILE_ATTRIBUTE_READONLY) == 0)
        return action();
    SetFileAttributesW(name.c_str(), FILE_ATTRIBUTE_NORMAL);
    const bool succeeded = action();
    SetFileAttributesW(name.c_str(), attributes);
    return succeeded;
}

std::string temporaryFolder()
{
    std::array<wchar_t, MAX_PATH + 2> name{};
    GetTempPathW(name.size(), name.data());
    return narrow(name.data());
}

std::string randomDigits()
{
    std::random_device random;
    return std::to_string(random()) + std::to_string(random());
}

} // namespace raft::platform::win32
