// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/platform/windows/win32.h"

#include <cstdio>
#include <cstring>
#include <initializer_list>
#include <stdexcept>
#include <string>

// What the tests for Windows share. They do without Qt Test, because Debian has no Qt for Windows.
namespace windowstest {

#define REQUIRE(condition) windowstest::require(static_cast<bool>(condition), #condition, __LINE__)
#define TEST(function)                                                                                       \
    windowstest::Test                                                                                        \
    {                                                                                                        \
        #function, function                                                                                  \
    }

inline void require(bool holds, const char* condition, int line)
{
    if (!holds)
        throw std::runtime_error("line " + std::to_string(line) + ": " + condition);
}

struct Test {
    const char* name;
    void (*run)();
};

// Returns the exit code.
inline int runAll(std::initializer_list<Test> tests)
{
    int failures = 0;
    for (const Test& test : tests) {
        try {
            test.run();
            std::printf("passed: %s\n", test.name);
        } catch (const std::exception& error) {
            ++failures;
            std::printf("FAILED: %s, %s\n", test.name, error.what());
        }
        std::fflush(stdout);
    }
    return failures == 0 ? 0 : 1;
}

// While it exists, a module's calls to a function of Windows go to `standIn`. That is how the tests produce the errors
// that Wine never reports. A null `module` is this program; use real() there to reach the function itself.
class Injection {
public:
    template <class Function>
    Injection(const char* module, const char* function, Function* standIn)
        : m_slot(findImport(GetModuleHandleA(module), function))
        , m_original(exchange(reinterpret_cast<ULONG_PTR>(standIn)))
    { }
    ~Injection() { exchange(m_original); }
    Injection(const Injection&) = delete;
    Injection& operator=(const Injection&) = delete;

private:
    static ULONG_PTR* findImport(HMODULE module, const char* function)
    {
        REQUIRE(module != nullptr);
        auto* base = reinterpret_cast<char*>(module);
        const auto* headers =
            reinterpret_cast<IMAGE_NT_HEADERS*>(base + reinterpret_cast<IMAGE_DOS_HEADER*>(base)->e_lfanew);
        const DWORD imports =
            headers->OptionalHeader.DataDirectory[IMAGE_DIRECTORY_ENTRY_IMPORT].VirtualAddress;
        for (auto* library = reinterpret_cast<IMAGE_IMPORT_DESCRIPTOR*>(base + imports); library->Name != 0;
             ++library) {
            const auto* names = reinterpret_cast<ULONG_PTR*>(base + library->OriginalFirstThunk);
            for (std::size_t i = 0; names[i] != 0; ++i) {
                if (!IMAGE_SNAP_BY_ORDINAL(names[i])
                    && std::strcmp(base + names[i] + sizeof(WORD), function) == 0)
                    return reinterpret_cast<ULONG_PTR*>(base + library->FirstThunk) + i;
            }
        }
        throw std::runtime_error(std::string("nothing calls ") + function);
    }

    ULONG_PTR exchange(ULONG_PTR address) const
    {
        DWORD protection = 0;
        VirtualProtect(m_slot, sizeof *m_slot, PAGE_EXECUTE_READWRITE, &protection);
        const ULONG_PTR before = *m_slot;
        *m_slot = address;
        VirtualProtect(m_slot, sizeof *m_slot, protection, &protection);
        return before;
    }

    ULONG_PTR* m_slot;
    ULONG_PTR m_original;
};

template <class Function>
Function* real(const char* library, const char* function)
{
    return reinterpret_cast<Function*>(
        reinterpret_cast<void (*)()>(GetProcAddress(GetModuleHandleA(library), function)));
}

inline BOOL failWith(DWORD error)
{
    SetLastError(error);
    return FALSE;
}

// Has a file open as a virus scanner or a viewer does: others may read and write it, but not replace or delete it.
class OtherProgram {
public:
    explicit OtherProgram(const std::string& path, DWORD sharing = FILE_SHARE_READ | FILE_SHARE_WRITE)
        : m_file(CreateFileW(raft::platform::win32::systemName(path).c_str(), GENERIC_READ, sharing, nullptr,
                             OPEN_EXISTING, 0, nullptr))
    {
        REQUIRE(m_file != INVALID_HANDLE_VALUE);
    }
    ~OtherProgram() { CloseHandle(m_file); }
    OtherProgram(const OtherProgram&) = delete;
    OtherProgram& operator=(const OtherProgram&) = delete;

private:
    HANDLE m_file;
};

} // namespace windowstest
