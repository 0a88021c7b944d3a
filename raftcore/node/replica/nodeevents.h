// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/replicahost.h"
#include "raftcore/trace/event.h"

// The trace events for what a replica does, whether it runs in a cluster or embedded.
namespace raft {

trace::Started startedEvent(const Restored& restored, const std::string& disk);
// A snapshot from before the trace, read with `scratch`; none if it is too long for a line of a file.
std::optional<trace::StateLoaded> stateEvent(const Snapshot& snapshot, const Log& log, StateMachine& scratch);
trace::WriteStarted writeEvent(const Persist& persist);
trace::Applied appliedEvent(Index index, Term term, std::uint64_t stateHash,
                            const std::vector<StateChange>& changes, bool duplicate);
trace::Requested requestEvent(const ClientRequest& request);
trace::Responded responseEvent(const std::string& client, std::uint64_t serial, const Answer& answer);

} // namespace raft
