// SPDX-License-Identifier: MIT
#pragma once

#include <filesystem>
#include <string>

// We keep the name of a file in a std::string, in UTF-8. Windows takes UTF-16, so a name must never go to
// std::filesystem, a std::ifstream or the C library directly. A call that fails returns false and sets errno.
namespace raft::platform {

std::filesystem::path toPath(const std::string& name);
std::string toName(const std::filesystem::path& path); // with "/" between its parts

// On Windows, these wait up to a second for a file that another program has open, as virus scanners often do.
bool moveFile(const std::string& from,
              const std::string& to); // or a directory; it replaces a file in one step
// It never replaces a file, but fails with EEXIST: of several calls for one name, one succeeds. QFile::rename does not
// ensure that, because it copies the file over a name that was taken after its check.
bool moveToFreeName(const std::string& from, const std::string& to);
bool removeFile(const std::string& path);

bool shellExpandsWildcards(); // Windows leaves "*.log" to the program.

} // namespace raft::platform
