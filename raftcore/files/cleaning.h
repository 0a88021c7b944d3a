// SPDX-License-Identifier: MIT
#pragma once

#include <string>

// The two steps of cleanText(), for a reader that has only a part of the text.
namespace raft::files {

// Replaces CR, CR LF and CR CR LF by LF. Windows writes the last when a program prints CR LF in text mode.
void unifyLineBreaks(std::string& text);

// Removes byte order marks, terminal escapes and trailing blanks.
void cleanLine(std::string& line);

} // namespace raft::files
