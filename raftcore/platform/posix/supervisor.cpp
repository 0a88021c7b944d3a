// SPDX-License-Identifier: MIT
#include "raftcore/platform/supervisor.h"

#include "raftcore/platform/descriptors.h"
#include "raftcore/platform/process.h"

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <fcntl.h>
#include <fstream>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#ifdef __linux__
#include <sys/prctl.h>
#endif

namespace raft::platform {

namespace {

// The command line is "EXECUTABLE --raft-guard DESCRIPTOR REACH PROGRAM…".
constexpr std::string_view guardOption = "--raft-guard", allDescendants = "descendants";

// Linux lists the children of a thread. Elsewhere there is no such file, and no child was adopted.
bool killAdopted()
{
    std::ifstream list("/proc/thread-self/children");
    bool hasKilled = false;
    for (pid_t child = 0; list >> child && child > 0;)
        hasKilled = ::kill(child, SIGKILL) == 0 || hasKilled;
    return hasKilled;
}

// It does not reap the program, so that the id of its process group cannot be reused before we kill the group.
bool hasEnded(pid_t program)
{
    for (siginfo_t ended{}; ::waitid(P_ALL, 0, &ended, WEXITED | WNOHANG | WNOWAIT) == 0 && ended.si_pid != 0;
         ended = {}) {
        // macOS also reports a child that is only stopped. It adopts none, so that is the paused program.
        if (ended.si_code != CLD_EXITED && ended.si_code != CLD_KILLED && ended.si_code != CLD_DUMPED)
            return false;
        if (ended.si_pid == program)
            return true;
        ::waitpid(ended.si_pid, nullptr, 0);
    }
    return false;
}

// Each byte in either pipe is the number of a signal: one to pass on, or one that we got.
void awaitEnd(pid_t program, int orders, int received)
{
    std::array<pollfd, 2> pipes{{{orders, POLLIN, 0}, {received, POLLIN, 0}}};
    while (!hasEnded(program)) {
        ::poll(pipes.data(), pipes.size(), -1);
        char number = 0;
        if (::read(received, &number, 1) == 1 && number == SIGTERM)
            return;
        const ssize_t count = ::read(orders, &number, 1);
        if (count == 0)
            return;
        if (count == 1)
            ::kill(-program, number);
    }
}

[[noreturn]] void supervise(int orders, bool adopts, char** command)
{
    sigset_t blocked, before;
    sigfillset(&blocked);
    ::sigprocmask(SIG_SETMASK, &blocked, &before);
    startSession();
#ifdef __linux__
    ::prctl(PR_SET_NAME, "raft-guard");
    ::prctl(PR_SET_CHILD_SUBREAPER, adopts ? 1 : 0);
#endif
    const int received = watchSignals({SIGCHLD, SIGTERM});
    const pid_t program = received >= 0 && ::fcntl(orders, F_SETFD, FD_CLOEXEC) == 0 ? ::fork() : -1;
    if (program < 0)
        ::_exit(cannotExecute);
    ::setpgid(program, 0);
    if (program == 0) {
#ifdef __linux__
        ::prctl(PR_SET_PDEATHSIG, adopts ? SIGKILL : 0); // The supervisor itself may be killed.
#endif
        ::sigprocmask(SIG_SETMASK, &before, nullptr);
        ::execv(*command, command);
        std::perror(*command);
        ::_exit(cannotExecute);
    }
    sigdelset(&blocked, SIGCHLD);
    sigdelset(&blocked, SIGTERM);
    ::sigprocmask(SIG_SETMASK, &blocked, nullptr);
    awaitEnd(program, orders, received);
    ::kill(-program, SIGKILL);
    ::kill(program, SIGKILL);
    int status = 0;
    ::waitpid(program, &status, 0);
    while (::waitpid(adopts && killAdopted() ? -1 : -program, nullptr, 0) > 0) { }
    ::_exit(WIFSIGNALED(status) ? afterSignal + WTERMSIG(status) : WEXITSTATUS(status));
}

} // namespace

bool canSupervise()
{
    return true;
}

void superviseIfAsked(int count, char** arguments)
{
    if (count > 4 && arguments[1] == guardOption)
        supervise(static_cast<int>(std::strtol(arguments[2], nullptr, 10)), arguments[3] == allDescendants,
                  arguments + 4);
}

Supervision::Supervision(Reach reach) : m_reach(reach), m_pipe(makePipe().value_or(std::array{-1, -1})) { }

Supervision::~Supervision()
{
    for (const int end : m_pipe)
        closeDescriptor(end);
}

std::vector<std::string> Supervision::command() const
{
    std::vector<std::string> words = ownCommand();
    words.emplace_back(guardOption);
    words.push_back(std::to_string(m_pipe.front()));
    words.emplace_back(m_reach == Reach::AllDescendants ? allDescendants : "group");
    return words;
}

void Supervision::handOver() const
{
    ::fcntl(m_pipe.front(), F_SETFD, 0);
}

void Supervision::setPaused(bool isPaused) const
{
    signalProgram(isPaused ? SIGSTOP : SIGCONT);
}

void Supervision::signalProgram(int number) const
{
    writeAll(m_pipe.back(), std::string(1, static_cast<char>(number)));
}

} // namespace raft::platform
