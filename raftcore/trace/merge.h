// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <string>
#include <string_view>
#include <vector>

namespace raft::trace {

// Header::importedFrom of a recording that one embedded node made of itself (NodeOptions::recordings).
constexpr std::string_view memberRecording = "member";

bool isMemberRecording(const std::string& path);
// Joins the recordings of a cluster's members into one run, ordered by time and by the messages between them.
Result<Ok> mergeRecordings(const std::vector<std::string>& paths, const std::string& to);

} // namespace raft::trace
