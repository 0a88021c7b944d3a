// SPDX-License-Identifier: MIT
#include "raftcore/consensus/types.h"

#include "raftcore/consensus/wordtable.h"

namespace raft {

namespace {

constexpr std::array<std::string_view, 5> roleNames{"follower", "precandidate", "candidate", "leader", "learner"};
constexpr std::array<std::string_view, 5> timerNames{"election", "heartbeat", "quorum", "transfer", "request"};
constexpr std::array<std::string_view, 4> readModeNames{"log", "read-index", "lease", "local"};
constexpr std::array<std::string_view, 3> progressNames{"probe", "replicate", "snapshot"};

} // namespace

std::string_view toString(Role role)
{
    return nameOf(roleNames, role);
}

std::string_view toString(Timer timer)
{
    return nameOf(timerNames, timer);
}

std::string_view toString(ReadMode mode)
{
    return nameOf(readModeNames, mode);
}

std::optional<ReadMode> readModeFromString(std::string_view text)
{
    return valueOf<ReadMode>(readModeNames, text);
}

std::string_view toString(ProgressState state)
{
    return nameOf(progressNames, state);
}

std::optional<Role> roleFromString(std::string_view text)
{
    return valueOf<Role>(roleNames, text);
}

std::optional<Timer> timerFromString(std::string_view text)
{
    return valueOf<Timer>(timerNames, text);
}

std::optional<ProgressState> progressStateFromString(std::string_view text)
{
    return valueOf<ProgressState>(progressNames, text);
}

} // namespace raft
