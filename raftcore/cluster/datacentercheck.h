// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"
#include "raftcore/trace/datacenters.h"

namespace raft::cluster {

// A name begins with a letter, and has only letters, digits, "-" and "_". It is no selector, and no node has it or will get it.
bool isDataCenterName(std::string_view name, const std::vector<NodeId>& nodes);
Error badDataCenterName(std::string_view name);

// Returns them with every name in its exact letter case, or tells why a cluster of these nodes cannot have them.
Result<trace::DataCenters> checkDataCenters(trace::DataCenters centers, const std::vector<NodeId>& nodes);

} // namespace raft::cluster
