// SPDX-License-Identifier: MIT
#include "raftcore/platform/paths.h"

#include <cstdio>
#include <unistd.h>

namespace raft::platform {

std::filesystem::path toPath(const std::string& name)
{
    return name;
}

std::string toName(const std::filesystem::path& path)
{
    return path.native();
}

bool moveFile(const std::string& from, const std::string& to)
{
    return std::rename(from.c_str(), to.c_str()) == 0;
}

bool removeFile(const std::string& path)
{
    return ::unlink(path.c_str()) == 0;
}

bool shellExpandsWildcards()
{
    return true;
}

} // namespace raft::platform
