// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/timeline.h"

namespace raft::index {

// Of a node that is running.
inline Standing standingOf(Role role)
{
    switch (role) {
    case Role::Follower:
        return Standing::Follower;
    case Role::PreCandidate:
        return Standing::PreCandidate;
    case Role::Candidate:
        return Standing::Candidate;
    case Role::Leader:
        return Standing::Leader;
    case Role::Learner:
        return Standing::Learner;
    }
    return Standing::Follower;
}

} // namespace raft::index
