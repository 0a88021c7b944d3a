// SPDX-License-Identifier: MIT
// The programs that we would supervise need POSIX themselves: Go's virtual clock, the labs' Unix sockets, and SIGSTOP to
// pause a node. So callers ask canSupervise() first, and a Supervision has no command to start.
#include "raftcore/platform/supervisor.h"

namespace raft::platform {

bool canSupervise()
{
    return false;
}

void superviseIfAsked(int /*count*/, char** /*arguments*/) { }

Supervision::Supervision(Reach reach) : m_reach(reach), m_pipe{-1, -1} { }

Supervision::~Supervision() = default;

std::vector<std::string> Supervision::command() const
{
    return {};
}

void Supervision::handOver() const { }

void Supervision::setPaused(bool /*isPaused*/) const { }

void Supervision::signalProgram(int /*number*/) const { }

} // namespace raft::platform
