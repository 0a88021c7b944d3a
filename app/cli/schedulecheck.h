// SPDX-License-Identifier: MIT
#pragma once

#include "app/cli/schedule.h"
#include "raftcore/cluster/lab/lab.h"

namespace cli {

// A command that can never be carried out is a wrong argument: the run would be another than was asked for. The error names
// it. `nodes`: those that are there at the beginning; `planned` adds servers, too.
raft::Result<raft::Ok> checkCommands(const std::vector<Timed>& schedule, const std::vector<raft::NodeId>& nodes,
                                     const raft::trace::DataCenters& centers = {}, const std::vector<raft::cluster::Planned>& planned = {});
// Commands that are due after the end of the run are never given.
void warnOfLateCommands(const std::vector<Timed>& schedule, std::optional<raft::Duration> runFor);

} // namespace cli
