// SPDX-License-Identifier: MIT
#pragma once

#ifdef _WIN32 // This header is installed on every system.

#ifndef NOMINMAX
#define NOMINMAX
#endif
#include <winsock2.h> // It must come first.

#include <windows.h>

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

// What the sources for Windows share. Nothing outside this folder includes it, because of the macros of <windows.h>.
namespace raft::platform::win32 {

std::wstring wide(std::string_view utf8);
std::string narrow(std::wstring_view utf16);
std::wstring fullName(const std::string& path);   // absolute, with backslashes
std::wstring systemName(const std::string& path); // the same in the form that has no limit of 260 characters

// Sets errno from GetLastError() unless the call has succeeded.
bool check(bool succeeded);

// Repeats a call for up to a second while it fails because another program has the file open, and then check()s it.
// Windows reports that as a denied access if the call replaces the file, or if the file is being deleted.
enum class Denial : std::uint8_t { IsFinal, MayPass };
bool retryWhileInUse(Denial denial, const std::function<bool()>& call);

struct Opening {
    DWORD access = GENERIC_READ;
    DWORD disposition = OPEN_EXISTING;
    DWORD flags = 0;
    DWORD sharing = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;
    SECURITY_ATTRIBUTES* security = nullptr;
    Denial denial = Denial::IsFinal;
};
int openFile(const std::string& path, const Opening& opening); // a descriptor, or -1 with errno
void closeKeepingError(int descriptor);
HANDLE handleOf(int descriptor);
OVERLAPPED at(std::uint64_t offset);
bool setSize(int descriptor, std::uint64_t size);

// Calls `action` with the file's read-only attribute off. POSIX needs no such step to flush or remove a file.
bool despiteReadOnly(const std::string& path, const std::function<bool()>& action);

std::string temporaryFolder();
std::string randomDigits();
void noteBrokenPipe(); // It does what SIGPIPE would, if onInterrupt() was called.

} // namespace raft::platform::win32

#endif
