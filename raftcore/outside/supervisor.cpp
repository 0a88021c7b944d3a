// SPDX-License-Identifier: MIT
#include "raftcore/outside/supervisor.h"

#include <QDir>

#include <array>
#include <cstdio>
#include <cstring>
#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace raft::outside {

namespace {

constexpr const char* guardOption = "--raft-guard";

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

[[noreturn]] void executeProgram(char** command)
{
    ::execv(*command, command);
    std::perror(*command);
    ::_exit(cannotExecute);
}

// A supervisor is our own executable, started as "exe --raft-guard PARENT PROGRAM…", and never reaches main().
// QProcess::setChildProcessModifier cannot do this, because Qt 6.4 calls it after vfork().
// With 0 for PARENT, the program only gets a session of its own.
[[gnu::constructor(101)]] void superviseIfAsked(int count, char** arguments)
{
    constexpr int afterSignal = 128;
    if (count < 4 || std::strcmp(arguments[1], guardOption) != 0)
        return;
    ::setsid();
    const long parent = std::strtol(arguments[2], nullptr, 10);
    if (parent == 0)
        executeProgram(arguments + 3);
    sigset_t all, before;
    ::sigfillset(&all);
    ::pthread_sigmask(SIG_SETMASK, &all, &before);
    ::prctl(PR_SET_NAME, "raft-guard");
    ::prctl(PR_SET_CHILD_SUBREAPER, 1);
    ::prctl(PR_SET_PDEATHSIG, SIGTERM);
    const pid_t program = ::getppid() == parent ? ::fork() : -1;
    if (program < 0)
        ::_exit(cannotExecute);
    ::setpgid(program, 0);
    if (program == 0) {
        ::prctl(PR_SET_PDEATHSIG, SIGKILL);
        ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
        executeProgram(arguments + 3);
    }
    awaitEnd(program, all);
    ::kill(-program, SIGKILL);
    ::kill(program, SIGKILL);
    int status = 0;
    ::waitpid(program, &status, 0);
    while (::waitpid(killAdopted() ? -1 : -program, nullptr, 0) > 0) { }
    ::_exit(WIFSIGNALED(status) ? afterSignal + WTERMSIG(status) : WEXITSTATUS(status));
}

// GOFLAGS cannot name a path with a space before Go 1.21.
QDir scratchParent()
{
    return QDir::temp().absolutePath().contains(u' ') ? QDir(QStringLiteral("/tmp")) : QDir::temp();
}

bool startGuard(QProcess& process, pid_t parent, const QStringList& command)
{
    process.start(QStringLiteral("/proc/self/exe"),
                  QStringList{QLatin1String(guardOption), QString::number(parent)} + command);
    return process.waitForStarted();
}

} // namespace

bool startSupervised(QProcess& process, const QStringList& command)
{
    return startGuard(process, ::getpid(), command);
}

Scratch::Scratch() : m_directory(scratchParent().absoluteFilePath(QStringLiteral("raftarium-outside-XXXXXX")))
{
    if (!m_directory.isValid())
        return;
    // The second attempt removes what the children wrote while they were being killed.
    const QString script =
        QStringLiteral(R"(read -r _; rm -rf -- "$SCRATCH"; sleep 1; rm -rf -- "$SCRATCH")");
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("SCRATCH"), m_directory.path());
    environment.remove(QStringLiteral("PATH")); // the shell's default finds rm
    m_janitor.setProcessEnvironment(environment);
    m_janitor.setStandardErrorFile(QProcess::nullDevice());
    startGuard(m_janitor, 0, {QStringLiteral("/bin/sh"), QStringLiteral("-c"), script});
}

Scratch::~Scratch()
{
    m_directory.remove();
    m_janitor.kill();
    m_janitor.waitForFinished();
}

} // namespace raft::outside
