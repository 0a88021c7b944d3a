// SPDX-License-Identifier: MIT
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace raft {

// The name that a mistyped word most likely means, or an empty string if none is close. Letter case, blanks, hyphens
// and underscores do not count.
std::string nearestName(std::string_view typed, const std::vector<std::string>& names);

// Adds "Did you mean …?" to the message if there is such a name.
std::string withSuggestion(std::string message, std::string_view typed,
                           const std::vector<std::string>& names);

} // namespace raft
