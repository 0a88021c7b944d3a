// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/replica/sessiontable.h"
#include "raftcore/node/statemachine.h"

namespace raft {

// A server's whole state as a snapshot's bytes: the version 1, the client sessions as one text, and the state
// machine's own snapshot as another (bytes.h). Equal states have equal bytes.
std::string encodeState(const StateMachine& machine, const SessionTable& sessions);
// As StateMachine::snapshotLater(). With `appendArchive`, the version is 2, and the kept entries follow.
using AppendArchive = std::function<void(std::string& state)>;
std::function<std::string()> encodeStateLater(const StateMachine& machine, const SessionTable& sessions,
                                              AppendArchive appendArchive = {});
std::string_view archiveOf(std::string_view state); // empty in version 1
void beginArchive(std::string& state);              // makes it version 2, and drops the archive that it had
// False for anything else; then nothing has changed.
bool restoreState(std::string_view state, StateMachine& machine, SessionTable& sessions);

} // namespace raft
