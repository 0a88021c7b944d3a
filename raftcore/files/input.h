// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"
#include "raftcore/files/limits.h"

#include <functional>
#include <string>
#include <string_view>

// Text reads the same however it was saved: gzipped or not; in UTF-8, or in UTF-16 with a byte order
// mark; with LF, CRLF or CR; with terminal colors or trailing blanks. Line numbers do not change.
// The path "-" is standard input. Errors name the file.
namespace raft::files {

Result<std::string> readText(const std::string& path, std::size_t maxBytes);

// Passes each line to `take`, without its line break, and stops at the first error.
Result<Ok> readLines(const std::string& path, std::size_t maxBytes, std::size_t maxLineBytes,
                     const std::function<Result<Ok>(std::string_view)>& take);

// Reports before any work that a file or folder is missing or may not be read. Opens nothing.
Result<Ok> checkReadable(const std::string& path);

// What readText() returns, for uncompressed bytes in memory.
std::string decodeText(std::string_view bytes);

// The same for text that is already in UTF-8. This and cleanJson() are part of the engine.
std::string cleanText(std::string_view utf8);

// cleanText(), with comments (//, /* */ and #) and trailing commas replaced by blanks. It also enforces
// the limits on JSON, before a parser allocates anything.
Result<std::string> cleanJson(std::string_view utf8);

} // namespace raft::files
