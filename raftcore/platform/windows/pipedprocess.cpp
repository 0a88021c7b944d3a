// SPDX-License-Identifier: MIT
// Without a supervisor, every program has ended with cannotExecute from the start.
#include "raftcore/platform/pipedprocess.h"

namespace raft::platform {

PipedProcess::PipedProcess(
    const std::vector<std::string>& /*command*/, const std::string& /*directory*/,
    std::vector<std::string> /*environment*/) // NOLINT(performance-unnecessary-value-param)
    : m_exitCode(cannotExecute)
{ }

PipedProcess::~PipedProcess() = default;

bool PipedProcess::exchange(std::string& /*input*/, std::string& /*output*/, std::string& /*errors*/,
                            std::chrono::milliseconds /*patience*/)
{
    return true;
}

void PipedProcess::quit() const { }

} // namespace raft::platform
