// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <vector>

// A pattern tells the log reader what a kind of line means: "leader: {node} takes the crown in round {term}".
namespace raft::trace::logs {

Result<Ok> checkPattern(const std::string& pattern);

// Files have one pattern per line. Both programs use the saved patterns, whose file need not exist.
std::string savedPatternsPath();
Result<std::vector<std::string>> loadPatterns(const std::string& path);
Result<Ok> savePatterns(const std::string& path, const std::vector<std::string>& patterns);

} // namespace raft::trace::logs
