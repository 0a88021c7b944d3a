// SPDX-License-Identifier: MIT
#pragma once

#include <string_view>

// The values of Witnessed::what that only a run in virtual time has.
namespace raft::trace::witness {

constexpr std::string_view seed = "seed";
constexpr std::string_view delay = "delay"; // that the seed put before a Lock
constexpr std::string_view lost = "lost";   // from here on, every fork of the run failed
// The rehearsal found no field for leaderCommit, so the 0 that the trace shows for it means nothing.
constexpr std::string_view unknownCommit = "leadercommit-unknown";

} // namespace raft::trace::witness
