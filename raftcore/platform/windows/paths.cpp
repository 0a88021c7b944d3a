// SPDX-License-Identifier: MIT
#include "raftcore/platform/paths.h"

#include "raftcore/platform/windows/win32.h"

#include <algorithm>

namespace raft::platform {

std::filesystem::path toPath(const std::string& name)
{
    return win32::wide(name);
}

std::string toName(const std::filesystem::path& path)
{
    std::string name = win32::narrow(path.native());
    std::ranges::replace(name, '\\', '/');
    return name;
}

bool moveFile(const std::string& from, const std::string& to)
{
    const std::wstring source = win32::systemName(from), target = win32::systemName(to);
    const bool isDirectory = (GetFileAttributesW(source.c_str()) & FILE_ATTRIBUTE_DIRECTORY) != 0;
    const DWORD flags =
        isDirectory ? MOVEFILE_WRITE_THROUGH : MOVEFILE_WRITE_THROUGH | MOVEFILE_REPLACE_EXISTING;
    return win32::retryWhileInUse(win32::Denial::MayPass,
                                  [&] { return MoveFileExW(source.c_str(), target.c_str(), flags) != 0; });
}

bool moveToFreeName(const std::string& from, const std::string& to)
{
    const std::wstring source = win32::systemName(from), target = win32::systemName(to);
    return win32::retryWhileInUse(win32::Denial::MayPass, [&] {
        return MoveFileExW(source.c_str(), target.c_str(), MOVEFILE_WRITE_THROUGH) != 0;
    });
}

bool removeFile(const std::string& path)
{
    const auto remove = [name = win32::systemName(path)] { return DeleteFileW(name.c_str()) != 0; };
    return win32::despiteReadOnly(path,
                                  [&] { return win32::retryWhileInUse(win32::Denial::MayPass, remove); });
}

bool shellExpandsWildcards()
{
    return false;
}

} // namespace raft::platform
