// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/lab/lab.h"
#include "raftcore/trace/jsonlines.h"

#include <string>

namespace raft::scenario {

// The "cluster" of a scenario: what is given changes `out`.
Result<Ok> readCluster(const trace::JsonLines& lines, const rapidjson::Value& object, cluster::LabOptions& out);
// Refuses rules and changes of which a node could follow only one. `rules` are what readCluster() has made of it.
Result<Ok> checkDeviations(const trace::JsonLines& lines, const rapidjson::Value& object, const RuleBook& rules);
std::string toJson(const cluster::LabOptions& options);

// An entry of an initial disk that a file gives by its term alone.
EntryPtr plainEntry(Term term, Index index);

} // namespace raft::scenario
