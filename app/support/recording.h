// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/files/reservation.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/history.h"

#include <QString>

namespace app {

// A recording as the window needs it. A small one is read and folded; the store of a large one is still growing.
struct Recording {
    raft::trace::LoadedTrace trace;
    std::unique_ptr<raft::trace::History> history; // at its end, or null
    raft::files::Reservation file = {};            // keeps exports from overwriting it
};

// Reads only the start of a large file, but all of a pipe. `progress` gets 0 … 1 and may return false to
// cancel, which is an error like others.
raft::Result<Recording> loadRecording(const QString& path, const std::function<bool(double)>& progress = {});

} // namespace app
