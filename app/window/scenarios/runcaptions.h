// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/store.h"

#include <QString>

#include <functional>

namespace app {

struct RunCaption {
    std::uint64_t after = 0;   // the event after which the picture shows what it says
    std::uint64_t subject = 0; // It is true only in a run with this event.
    QString words;
};

// Whether the command at this event is the user's own, and not that of a script. An empty function means all are.
using IsByUser = std::function<bool(std::uint64_t)>;

// The first captions of a lesson about this run, in order: one for each action of the user, election, outage and
// overwrite. Until the user acts, they also tell who is down, and the first commit of each leader.
std::vector<RunCaption> captionsOf(const raft::trace::TraceStore& run, const IsByUser& isByUser);

} // namespace app
