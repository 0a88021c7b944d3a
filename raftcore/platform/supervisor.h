// SPDX-License-Identifier: MIT
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

// A supervisor is a second process of our own executable. It runs another program, and kills that program's process
// group when the program ends, when it gets SIGTERM, or when we end in any way. It exits with the program's code, or
// with 128 + N after signal N.
namespace raft::platform {

constexpr int cannotExecute = 126, afterSignal = 128; // exit codes, as in a shell
constexpr int afterKill = afterSignal + 9;

// False on Windows, which has no process groups to pause or kill. There, every program fails to start.
bool canSupervise();

// A program that starts supervisors calls this first in main(). In a supervisor, it does not return.
void superviseIfAsked(int count, char** arguments);

// Our end of the pipe to one supervisor. The system closes it when we die, which the supervisor notices.
class Supervision {
public:
    // Only Linux lets a supervisor adopt and kill the descendants that have left the process group.
    enum class Reach : std::uint8_t { ProcessGroup, AllDescendants };

    explicit Supervision(Reach reach = Reach::AllDescendants);
    ~Supervision(); // NOLINT(performance-trivially-destructible): it is trivial only on Windows
    Supervision(const Supervision&) = delete;
    Supervision& operator=(const Supervision&) = delete;

    std::vector<std::string> command() const; // Start it, followed by the program's path and arguments.
    void handOver() const;                    // Call this in the new process, between fork and exec.
    void setPaused(bool isPaused) const;
    void signalProgram(int number) const;

private:
    Reach m_reach;
    std::array<int, 2> m_pipe; // We keep the reading end too, so that a write never raises SIGPIPE.
};

} // namespace raft::platform
