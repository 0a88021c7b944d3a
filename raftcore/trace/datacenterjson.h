// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"
#include "raftcore/trace/datacenters.h"
#include "raftcore/trace/json.h"

// Data centers are the same two members of an object in recordings, commands, scenarios and cluster directories:
//     "dataCenters": [{"name": "east", "nodes": ["S1", "S2"]}, {"name": "west", "nodes": ["S3"]}],
//     "dataCenterDelays": [{"delay": "35ms", "between": ["east", "west"]}]
namespace raft::trace {

class JsonIn;
class JsonLines;
class JsonOut;

void writeDataCenters(JsonOut& out, const DataCenters& centers);
// A member that is missing keeps its value.
void readDataCenters(JsonIn& in, const Json& object, DataCenters& centers);
// For a file that a person wrote: it also refuses unknown names inside the two members.
Result<Ok> readDataCenters(const JsonLines& lines, const Json& object, DataCenters& centers);

} // namespace raft::trace
