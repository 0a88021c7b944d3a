// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/commandline.h"
#include "raftcore/trace/datacenters.h"

// --data-center and --data-center-delay, which both programs have.
namespace app {

std::vector<Option> dataCenterOptions();
// The error names the option. `nodes` is the size of the cluster.
raft::Result<raft::trace::DataCenters> readDataCenters(const QCommandLineParser& parser, std::size_t nodes);

} // namespace app
