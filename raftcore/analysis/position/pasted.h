// SPDX-License-Identifier: MIT
#pragma once

#include <string>
#include <string_view>

namespace raft::position {

// The text without what a chat or an input method has added. Full-width characters and East Asian punctuation become
// ASCII, invisible characters become blanks, and Markdown's fences and quotation marks go.
std::string plainTextOf(std::string_view pasted);

} // namespace raft::position
