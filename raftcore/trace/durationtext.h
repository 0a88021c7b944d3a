// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>

// Durations as people write them in files, on the command line and in the palette.
namespace raft::trace {

constexpr Duration longestDuration = std::chrono::hours(24 * 365); // in a file

// "250us", "12ms", "1.5s", "2min" or "1h", with any blanks around it.
std::optional<Duration> durationFromText(std::string_view text, Duration longest = longestDuration);
// "150ms-300ms", or one duration for both ends.
std::optional<std::pair<Duration, Duration>> durationRangeFromText(std::string_view text,
                                                                   Duration longest = longestDuration);
std::string toText(Duration duration);

} // namespace raft::trace
