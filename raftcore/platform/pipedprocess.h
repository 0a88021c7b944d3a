// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/platform/supervisor.h"

#include <chrono>
#include <optional>
#include <string_view>

namespace raft::platform {

// A supervised program with pipes to its three standard streams. Unlike a QProcess, it needs no event loop and may
// move from one thread to another. It ends with this object, or with our process.
class PipedProcess {
public:
    // `command` begins with the program's path. An entry of `environment` is "NAME=value".
    PipedProcess(const std::vector<std::string>& command, const std::string& directory,
                 std::vector<std::string> environment);
    ~PipedProcess();
    PipedProcess(const PipedProcess&) = delete;
    PipedProcess& operator=(const PipedProcess&) = delete;

    // Writes as much of `input` as fits and removes it there, waits until the program prints or ends, and appends what
    // it has printed. Returns false if it has done neither within `patience`.
    bool exchange(std::string& input, std::string& output, std::string& errors,
                  std::chrono::milliseconds patience);
    // As Supervision gives it. It is set only after all that the program has printed was read.
    [[nodiscard]] std::optional<int> exitCode() const { return m_exitCode; }
    void quit() const; // sends SIGQUIT, on which a Go program prints its stacks and ends

private:
    void reap(bool waits);

    Supervision m_supervision;
    std::array<int, 2> m_input{-1, -1}; // We keep the reading end too, so that a write never raises SIGPIPE.
    int m_output = -1, m_errors = -1;
    int m_id = -1; // of the supervisor
    std::optional<int> m_exitCode;
};

} // namespace raft::platform
