// SPDX-License-Identifier: MIT
#include "raftcore/platform/process.h"

#include "raftcore/platform/descriptors.h"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <unistd.h>
#include <utility>

#ifdef __APPLE__
#include <filesystem>
#include <mach-o/dyld.h>
#else
#include <fstream>
#include <sys/auxv.h>
#endif

namespace raft::platform {

namespace {

int signalPipe = -1;

// Little else than a write is safe in a signal handler.
void noteSignal(int number)
{
    const int reason = errno;
    const auto byte = static_cast<char>(number);
    (void)!::write(signalPipe, &byte, 1);
    errno = reason;
}

std::atomic<void (*)()> interruptHandler = nullptr;

void noteInterrupt(int /*number*/)
{
    interruptHandler.load()();
}

void handleSignals(std::initializer_list<int> signalNumbers, void (*handler)(int))
{
    for (const int number : signalNumbers) {
        if (std::signal(number, handler) == SIG_IGN && number == SIGHUP)
            std::signal(number, SIG_IGN); // started by nohup
    }
}

} // namespace

std::size_t allowMoreOpenFiles()
{
    // The programs that we start inherit the limit, and select() cannot watch a descriptor beyond this one.
    constexpr rlim_t wanted = 1'024;
    rlimit limit{};
    if (::getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= wanted)
        return wanted;
    const rlimit raised{std::min(wanted, limit.rlim_max), limit.rlim_max};
    return ::setrlimit(RLIMIT_NOFILE, &raised) == 0 ? raised.rlim_cur : limit.rlim_cur;
}

void openStandardStreams()
{
    for (int stream = standardInput; stream <= standardError; ++stream) {
        if (::fcntl(stream, F_GETFD) == -1)
            (void)!::open("/dev/null", O_RDWR); // It takes the lowest free number, which is this one.
    }
}

int printTo(std::FILE* stream, std::string_view text)
{
    return std::fwrite(text.data(), 1, text.size(), stream) == text.size() ? 0 : errno;
}

int flushPrinted(std::FILE* stream)
{
    return std::fflush(stream) == 0 ? 0 : errno;
}

bool borrowConsole()
{
    return true;
}

void returnConsole() { }

bool isTerminal(int descriptor)
{
    return ::isatty(descriptor) == 1;
}

bool understandsEscapes(int descriptor)
{
    const char* kind = std::getenv("TERM");
    return isTerminal(descriptor) && (kind == nullptr || kind != std::string_view("dumb"));
}

bool isPipe(int descriptor)
{
    return !isTerminal(descriptor) && ::lseek(descriptor, 0, SEEK_CUR) < 0;
}

bool isInForeground(int descriptor)
{
    const pid_t foreground = ::tcgetpgrp(descriptor);
    return foreground <= 0 || foreground == ::getpgrp();
}

int terminalColumns(int descriptor)
{
    winsize size{};
    return ::ioctl(descriptor, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col : 80;
}

void onInterrupt(void (*handler)())
{
    interruptHandler = handler;
    handleSignals({SIGINT, SIGTERM, SIGPIPE, SIGHUP}, noteInterrupt);
}

int watchSignals(std::initializer_list<int> signalNumbers)
{
    const auto ends = makePipe();
    if (!ends)
        return -1;
    signalPipe = ends->back();
    handleSignals(signalNumbers, noteSignal);
    return ends->front();
}

int watchEndSignals()
{
    return watchSignals({SIGTERM, SIGINT, SIGHUP});
}

const char* signalName(int number)
{
    constexpr auto names = std::to_array<std::pair<int, const char*>>({{SIGABRT, "ABRT"},
                                                                       {SIGALRM, "ALRM"},
                                                                       {SIGBUS, "BUS"},
                                                                       {SIGFPE, "FPE"},
                                                                       {SIGHUP, "HUP"},
                                                                       {SIGILL, "ILL"},
                                                                       {SIGINT, "INT"},
                                                                       {SIGKILL, "KILL"},
                                                                       {SIGPIPE, "PIPE"},
                                                                       {SIGQUIT, "QUIT"},
                                                                       {SIGSEGV, "SEGV"},
                                                                       {SIGSYS, "SYS"},
                                                                       {SIGTERM, "TERM"},
                                                                       {SIGTRAP, "TRAP"},
                                                                       {SIGUSR1, "USR1"},
                                                                       {SIGUSR2, "USR2"},
                                                                       {SIGXCPU, "XCPU"},
                                                                       {SIGXFSZ, "XFSZ"}});
    for (const auto& [known, name] : names) {
        if (known == number)
            return name;
    }
    return nullptr;
}

bool processExists(std::int64_t id)
{
    return ::kill(static_cast<pid_t>(id), 0) == 0 || errno == EPERM;
}

std::vector<std::string> ownCommand()
{
#ifdef __APPLE__
    std::array<char, 4'096> path{};
    std::uint32_t size = path.size();
    std::error_code error;
    return {::_NSGetExecutablePath(path.data(), &size) == 0
                ? std::filesystem::absolute(path.data(), error).string()
                : std::string()};
#else
    // This path still works after an upgrade has replaced the file.
    const std::string executable = "/proc/self/exe";
    // The portable archive runs "LOADER --library-path FOLDER PROGRAM". The executable is then the loader, which
    // needs the same words again. AT_BASE is the address of a loader that the kernel added, so it is 0 there.
    if (::getauxval(AT_BASE) == 0) {
        std::vector<std::string> words(4);
        std::ifstream line("/proc/self/cmdline");
        for (std::string& word : words)
            std::getline(line, word, '\0');
        words.front() = executable;
        if (words[1] == "--library-path")
            return words;
    }
    return {executable};
#endif
}

void startSession()
{
    ::setsid();
}

} // namespace raft::platform
