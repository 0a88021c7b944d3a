// SPDX-License-Identifier: MIT
#pragma once

#include <string>
#include <string_view>

namespace raft::files {

// UTF-8 text that cannot control a terminal. Control characters (except tabs and line breaks) and
// overrides of the writing direction become U+FFFD. The isolates that narration puts around Hebrew and
// Arabic (U+2068 and U+2069) are left out, because few terminals understand them.
std::string printable(std::string_view text);
// The same for JSON: these characters become \u escapes, so the values do not change.
std::string printableJson(std::string_view json);

// Removes the escape sequences (colors, cursor movements, links) from a line captured from a terminal.
void removeEscapes(std::string& line);

} // namespace raft::files
