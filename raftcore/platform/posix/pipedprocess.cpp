// SPDX-License-Identifier: MIT
#include "raftcore/platform/pipedprocess.h"

#include "raftcore/platform/descriptors.h"

#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

namespace raft::platform {

namespace {

std::vector<char*> pointersTo(std::vector<std::string>& words)
{
    std::vector<char*> pointers;
    pointers.reserve(words.size() + 1);
    for (std::string& word : words)
        pointers.push_back(word.data());
    pointers.push_back(nullptr);
    return pointers;
}

// Returns 0 at the end of the stream, and -1 if there is nothing to read yet.
ssize_t appendFrom(int descriptor, std::string& text)
{
    std::array<char, 1 << 16> buffer; // NOLINT(cppcoreguidelines-pro-type-member-init): it is read very often
    const ssize_t count = ::read(descriptor, buffer.data(), buffer.size());
    if (count > 0)
        text.append(buffer.data(), static_cast<std::size_t>(count));
    return count;
}

} // namespace

PipedProcess::PipedProcess(const std::vector<std::string>& command, const std::string& directory,
                           std::vector<std::string> environment)
{
    constexpr std::array none{-1, -1};
    m_input = makePipe().value_or(none);
    const std::array output = makePipe().value_or(none);
    const std::array errors = makePipe().value_or(none);
    m_output = output.front();
    m_errors = errors.front();
    std::vector<std::string> words = m_supervision.command();
    words.append_range(command);
    const std::vector<char*> arguments = pointersTo(words);
    const std::vector<char*> variables = pointersTo(environment);
    const std::array streams{m_input.front(), output.back(), errors.back()};
    m_id = m_input.front() >= 0 && m_output >= 0 && m_errors >= 0 ? ::fork() : -1;
    if (m_id == 0) {
        for (int stream = standardInput; const int end : streams) {
            ::fcntl(end, F_SETFL, 0); // The program's ends block.
            ::dup2(end, stream++);
        }
        m_supervision.handOver();
        if (::chdir(directory.c_str()) == 0)
            ::execve(arguments.front(), arguments.data(), variables.data());
        ::_exit(cannotExecute);
    }
    closeDescriptor(output.back());
    closeDescriptor(errors.back());
    if (m_id < 0)
        m_exitCode = cannotExecute;
}

PipedProcess::~PipedProcess()
{
    if (!m_exitCode) {
        m_supervision.signalProgram(SIGKILL);
        reap(true);
    }
    for (const int end : {m_input.front(), m_input.back(), m_output, m_errors})
        closeDescriptor(end);
}

void PipedProcess::reap(bool waits)
{
    int status = 0;
    pid_t ended = 0;
    while ((ended = ::waitpid(m_id, &status, waits ? 0 : WNOHANG)) < 0 && errno == EINTR) { }
    if (ended != 0)
        m_exitCode = WIFSIGNALED(status) ? afterSignal + WTERMSIG(status) : WEXITSTATUS(status);
}

bool PipedProcess::exchange(std::string& input, std::string& output, std::string& errors,
                            std::chrono::milliseconds patience)
{
    if (m_exitCode)
        return true;
    if (const ssize_t count = input.empty() ? 0 : ::write(m_input.back(), input.data(), input.size());
        count > 0)
        input.erase(0, static_cast<std::size_t>(count));
    std::array<pollfd, 3> ends{
        {{m_output, POLLIN, 0}, {m_errors, POLLIN, 0}, {input.empty() ? -1 : m_input.back(), POLLOUT, 0}}};
    const bool isReady = ::poll(ends.data(), ends.size(), static_cast<int>(patience.count())) != 0;
    // A process that another thread started may have inherited a pipe, which then does not close.
    if (const bool isClosed = appendFrom(m_output, output) == 0; isClosed || !isReady)
        reap(isClosed);
    // The errors are read last, so they include all that was printed before this output.
    appendFrom(m_errors, errors);
    while (m_exitCode && (appendFrom(m_output, output) > 0 || appendFrom(m_errors, errors) > 0)) { }
    return isReady || m_exitCode;
}

void PipedProcess::quit() const
{
    m_supervision.signalProgram(SIGQUIT);
}

} // namespace raft::platform
