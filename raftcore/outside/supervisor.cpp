// SPDX-License-Identifier: MIT
#include "raftcore/outside/supervisor.h"

#include <QDir>

#include <array>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace raft::outside {

// These functions run after fork() in a program with threads, so they must not allocate or lock.
namespace {

bool killAdopted()
{
    std::array<char, 4096> list{};
    const int file = ::open("/proc/thread-self/children", O_RDONLY | O_CLOEXEC);
    const ssize_t size = file < 0 ? -1 : ::read(file, list.data(), list.size());
    ::close(file);
    pid_t pid = 0;
    bool hasKilled = false;
    for (const char c : std::string_view(list.data(), size < 0 ? 0 : static_cast<std::size_t>(size))) {
        if (c != ' ')
            pid = pid * 10 + (c - '0');
        else if (pid > 0)
            hasKilled = ::kill(std::exchange(pid, 0), SIGKILL) == 0 || hasKilled;
    }
    return hasKilled;
}

// Does not reap the program, so that its process group id cannot be reused before we kill the group.
void awaitEnd(pid_t program, const sigset_t& awaited)
{
    siginfo_t info{};
    for (int number = 0; number != SIGTERM; number = ::sigwaitinfo(&awaited, &info)) {
        if (number == SIGRTMIN)
            ::kill(-program, info.si_value.sival_int);
        for (siginfo_t ended{};
             ::waitid(P_ALL, 0, &ended, WEXITED | WNOHANG | WNOWAIT) == 0 && ended.si_pid != 0; ended = {}) {
            if (ended.si_pid == program)
                return;
            ::waitpid(ended.si_pid, nullptr, 0);
        }
    }
}

// Returns in the process that goes on to execute the program.
void becomeSupervisor(pid_t parent, int descriptors)
{
    constexpr int cannotRun = 126, afterSignal = 128;
    sigset_t all, before;
    ::sigfillset(&all);
    ::pthread_sigmask(SIG_SETMASK, &all, &before);
    ::setsid();
    ::prctl(PR_SET_CHILD_SUBREAPER, 1);
    ::prctl(PR_SET_PDEATHSIG, SIGTERM);
    const pid_t program = ::getppid() == parent ? ::_Fork() : -1;
    if (program < 0)
        ::_exit(cannotRun);
    ::setpgid(program, 0);
    if (program == 0) {
        ::prctl(PR_SET_PDEATHSIG, SIGKILL);
        ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
        return;
    }
    // Killing Raftarium by name must not kill the process that cleans up after it.
    constexpr const char* name = "raft-guard";
    ::prctl(PR_SET_NAME, name);
    std::string_view rest = name;
    for (char* c = program_invocation_name; *c != 0; ++c, rest.remove_prefix(rest.empty() ? 0 : 1))
        *c = rest.empty() ? ' ' : rest.front();
    if (::close_range(0, ~0U, 0) != 0) {
        for (int file = 0; file < descriptors; ++file)
            ::close(file);
    }
    awaitEnd(program, all);
    ::kill(-program, SIGKILL);
    ::kill(program, SIGKILL);
    int status = 0;
    ::waitpid(program, &status, 0);
    while (::waitpid(killAdopted() ? -1 : -program, nullptr, 0) > 0) { }
    ::_exit(WIFSIGNALED(status) ? afterSignal + WTERMSIG(status) : WEXITSTATUS(status));
}

} // namespace

void supervise(QProcess& process)
{
    const int descriptors = std::min(::getdtablesize(), 1 << 16);
    process.setChildProcessModifier(
        [parent = ::getpid(), descriptors] { becomeSupervisor(parent, descriptors); });
}

Scratch::Scratch() : m_directory(QDir::temp().absoluteFilePath(QStringLiteral("raftarium-outside-XXXXXX")))
{
    if (!m_directory.isValid())
        return;
    // The second attempt removes what the children wrote while they were being killed.
    const QString script =
        QStringLiteral(R"(read -r _; rm -rf -- "$SCRATCH"; sleep 1; rm -rf -- "$SCRATCH")");
    m_janitor.setEnvironment(
        {QStringLiteral("SCRATCH=") + m_directory.path(), QStringLiteral("PATH=/usr/bin:/bin")});
    m_janitor.setChildProcessModifier([] { ::setsid(); });
    m_janitor.setStandardErrorFile(QProcess::nullDevice());
    m_janitor.start(QStringLiteral("/bin/sh"), {QStringLiteral("-c"), script});
    m_janitor.waitForStarted();
}

Scratch::~Scratch()
{
    m_directory.remove();
    m_janitor.kill();
    m_janitor.waitForFinished();
}

} // namespace raft::outside
