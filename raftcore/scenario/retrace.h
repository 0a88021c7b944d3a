// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/runner.h"

// A live cluster and a Lab with the same seed draw the same timeouts and delays, but real disks and sockets take a
// little time of their own. So a Lab can follow a recorded run if it gets each command at the same distance from the
// latest election, commit or overwrite, and not at the same time.
namespace raft::scenario {

struct Retraced {
    std::unique_ptr<cluster::Lab> lab; // at the end of the run, unless it differs
    // The time in the recorded run by which the Lab had other elections, leaders, commits, overwrites or violations,
    // or could not carry out a command. The Lab then goes no further.
    std::optional<Time> differsAt;
};

// Gives the commands of `run` to a new Lab. A command for one packet goes to the Lab's packet with the same content.
Retraced retrace(const trace::TraceStore& run, const cluster::LabOptions& options,
                 const Progress& progress = {});

} // namespace raft::scenario
