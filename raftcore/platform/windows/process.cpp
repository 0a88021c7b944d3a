// SPDX-License-Identifier: MIT
#include "raftcore/platform/process.h"

#include "raftcore/platform/descriptors.h"
#include "raftcore/platform/windows/win32.h"

#include <atomic>
#include <cerrno>
#include <cstdlib>
#include <fcntl.h>
#include <io.h>

namespace raft::platform {

namespace {

std::atomic<void (*)()> interruptHandler = nullptr;

// Windows calls this on a new thread.
BOOL WINAPI noteConsoleEvent(DWORD event)
{
    interruptHandler.load()();
    // When the console closes, Windows ends the process as soon as we return, and otherwise after five seconds.
    // The main thread needs a part of that time to close its files.
    if (event != CTRL_C_EVENT && event != CTRL_BREAK_EVENT)
        Sleep(INFINITE);
    return TRUE;
}

std::array<std::FILE*, 3> standardStreams()
{
    return {stdin, stdout, stderr};
}

bool isOpen(std::FILE* stream)
{
    return GetFileType(win32::handleOf(_fileno(stream))) != FILE_TYPE_UNKNOWN;
}

void reopen(std::FILE* stream, const char* device)
{
    (void)!std::freopen(device, "r+b", stream); // GetConsoleMode() needs the right to read.
    if (stream == stderr)
        std::setvbuf(stderr, nullptr, _IONBF, 0);
}

// The C library reports a pipe without a reader as an invalid argument.
int errorOf(std::FILE* stream)
{
    const int error = errno;
    if (error != EPIPE && (error != EINVAL || !isPipe(_fileno(stream))))
        return error;
    win32::noteBrokenPipe();
    return EPIPE;
}

// The settings belong to the console, so the shell would keep them after our end.
class ConsoleSettings {
public:
    ConsoleSettings()
    {
        SetConsoleOutputCP(CP_UTF8);
        for (const int descriptor : {standardOutput, standardError}) {
            if (m_screen == nullptr && GetConsoleMode(win32::handleOf(descriptor), &m_mode) != 0) {
                m_screen = win32::handleOf(descriptor);
                SetConsoleMode(m_screen,
                               m_mode | ENABLE_PROCESSED_OUTPUT | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
            }
        }
    }
    ~ConsoleSettings()
    {
        std::fflush(stdout);
        SetConsoleOutputCP(m_codePage);
        if (m_screen != nullptr)
            SetConsoleMode(m_screen, m_mode);
    }
    ConsoleSettings(const ConsoleSettings&) = delete;
    ConsoleSettings& operator=(const ConsoleSettings&) = delete;

private:
    UINT m_codePage = GetConsoleOutputCP();
    HANDLE m_screen = nullptr;
    DWORD m_mode = 0;
};

std::optional<ConsoleSettings> consoleSettings;

} // namespace

void win32::noteBrokenPipe()
{
    if (const auto handler = interruptHandler.load())
        handler();
}

std::size_t allowMoreOpenFiles()
{
    return 1'024; // Windows has no such limit for handles.
}

void openStandardStreams()
{
    for (std::FILE* stream : standardStreams()) {
        if (!isOpen(stream))
            reopen(stream, "NUL");
        if (isOpen(stream))
            _setmode(_fileno(stream), _O_BINARY);
    }
    std::setvbuf(stderr, nullptr, _IONBF, 0); // Windows buffers it unless it is a console.
    consoleSettings.emplace();
}

int printTo(std::FILE* stream, std::string_view text)
{
    if (isTerminal(_fileno(stream))) // The C library would hand it to the console one byte at a time.
        return writeAll(_fileno(stream), text) ? 0 : errno;
    return std::fwrite(text.data(), 1, text.size(), stream) == text.size() ? 0 : errorOf(stream);
}

int flushPrinted(std::FILE* stream)
{
    return std::fflush(stream) == 0 ? 0 : errorOf(stream);
}

bool borrowConsole()
{
    const bool isRedirected = isOpen(stdout) && isOpen(stderr);
    const bool hasConsole = AttachConsole(ATTACH_PARENT_PROCESS) != 0;
    for (std::FILE* stream : standardStreams()) {
        if (!isOpen(stream))
            reopen(stream, hasConsole && stream != stdin ? "CONOUT$" : "NUL");
    }
    openStandardStreams();
    return hasConsole || isRedirected;
}

void returnConsole()
{
    consoleSettings.reset();
    for (std::FILE* stream : standardStreams()) {
        if (isTerminal(_fileno(stream)))
            reopen(stream, "NUL");
    }
    FreeConsole();
}

// _isatty() is also true for NUL.
bool isTerminal(int descriptor)
{
    DWORD mode = 0;
    HANDLE stream = win32::handleOf(descriptor);
    return GetFileType(stream) == FILE_TYPE_CHAR && GetConsoleMode(stream, &mode) != 0;
}

bool understandsEscapes(int descriptor)
{
    DWORD mode = 0;
    return GetConsoleMode(win32::handleOf(descriptor), &mode) != 0
        && (mode & ENABLE_VIRTUAL_TERMINAL_PROCESSING) != 0;
}

bool isPipe(int descriptor)
{
    return GetFileType(win32::handleOf(descriptor)) == FILE_TYPE_PIPE;
}

bool isInForeground(int /*descriptor*/)
{
    return true; // A console has no background jobs.
}

int terminalColumns(int descriptor)
{
    CONSOLE_SCREEN_BUFFER_INFO screen{};
    const bool isKnown = GetConsoleScreenBufferInfo(win32::handleOf(descriptor), &screen) != 0;
    return isKnown ? screen.srWindow.Right - screen.srWindow.Left + 1 : 80;
}

void onInterrupt(void (*handler)())
{
    if (interruptHandler.exchange(handler) == nullptr)
        SetConsoleCtrlHandler(noteConsoleEvent, TRUE);
}

int watchSignals(std::initializer_list<int> /*signalNumbers*/)
{
    return -1;
}

int watchEndSignals()
{
    return -1;
}

const char* signalName(int /*number*/)
{
    return nullptr;
}

bool processExists(std::int64_t id)
{
    HANDLE process = OpenProcess(SYNCHRONIZE, FALSE, static_cast<DWORD>(id));
    if (process == nullptr)
        return GetLastError() == ERROR_ACCESS_DENIED;
    const bool isRunning = WaitForSingleObject(process, 0) == WAIT_TIMEOUT;
    CloseHandle(process);
    return isRunning;
}

void startSession() { }

} // namespace raft::platform
