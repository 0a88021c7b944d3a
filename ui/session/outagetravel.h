// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/outage.h"

// Moves the playhead to outages. An outage is *chosen* while its period is the selected range of time.
namespace ui {

class Session;

// The results point into the session's index, and are null if there is no such outage.
const raft::index::Outage* chosenOutage(const Session& session); // while the playhead is within it
const raft::index::Outage* longestOutageOf(const Session& session);
const raft::index::Outage* nearestOutage(
    const Session& session); // at the playhead or before it, or else the first

// Chooses it, and pauses in its middle, where the picture shows what is wrong.
void goToOutage(Session& session, const raft::index::Outage& outage);
void goToPhase(Session& session, raft::Time from); // It chooses the outage that has this phase.
// Plays it in slow motion, from just before its beginning.
void replayOutage(Session& session, const raft::index::Outage& outage);

} // namespace ui
