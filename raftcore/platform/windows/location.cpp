// SPDX-License-Identifier: MIT
#include "raftcore/platform/location.h"

#include "raftcore/platform/descriptors.h"
#include "raftcore/platform/paths.h"
#include "raftcore/platform/windows/win32.h"

#include <cerrno>

namespace raft::platform {

namespace {

void setType(Location& location, unsigned short type)
{
    struct stat status = {};
    status.st_mode = type;
    location.status = status;
}

void describe(HANDLE file, Location& location)
{
    const DWORD type = GetFileType(file);
    BY_HANDLE_FILE_INFORMATION facts{};
    if (type == FILE_TYPE_PIPE || type == FILE_TYPE_CHAR) {
        setType(location, type == FILE_TYPE_PIPE ? S_IFIFO : S_IFCHR);
    } else if (win32::check(GetFileInformationByHandle(file, &facts) != 0)) {
        setType(location, (facts.dwFileAttributes & FILE_ATTRIBUTE_DIRECTORY) != 0 ? S_IFDIR : S_IFREG);
        location.identity = {facts.dwVolumeSerialNumber,
                             (std::uint64_t{facts.nFileIndexHigh} << 32U) | facts.nFileIndexLow};
    } else {
        location.error = errno;
    }
}

// It asks for no access, so it succeeds even if another program has the file open for itself.
int openToInspect(const std::string& path)
{
    return win32::openFile(path, {.access = 0, .flags = FILE_FLAG_BACKUP_SEMANTICS});
}

// Resolves links, junctions and short names such as "PROGRA~1" in the part of the path that exists.
std::wstring finalName(const std::wstring& full)
{
    const int descriptor = openToInspect(win32::narrow(full));
    if (descriptor < 0) {
        const std::size_t last = full.rfind(L'\\');
        if (last == std::wstring::npos || last < 2 || last + 1 == full.size())
            return full;
        const bool isInRoot = full[last - 1] == L':'; // "C:" alone would mean the drive's current folder.
        const std::wstring folder = finalName(full.substr(0, isInRoot ? last + 1 : last));
        return folder + full.substr(folder.ends_with(L'\\') ? last + 1 : last);
    }
    HANDLE file = win32::handleOf(descriptor);
    std::wstring name(GetFinalPathNameByHandleW(file, nullptr, 0, 0) + std::size_t{1}, L'\0');
    const DWORD size = GetFinalPathNameByHandleW(file, name.data(), static_cast<DWORD>(name.size()), 0);
    closeDescriptor(descriptor);
    if (size == 0 || size >= name.size()) // Some virtual drives cannot tell.
        return full;
    name.resize(size);
    constexpr std::wstring_view onServer = LR"(\\?\UNC\)", onDrive = LR"(\\?\)";
    if (name.starts_with(onServer))
        return LR"(\\)" + name.substr(onServer.size());
    return name.starts_with(onDrive) ? name.substr(onDrive.size()) : name;
}

Location locate(const std::string& name, int standardStream)
{
    Location location;
    if (name == "-") {
        location.descriptor = standardStream;
        describe(win32::handleOf(standardStream), location);
        return location;
    }
    // NUL and CON become "\\.\NUL" and "\\.\CON". A pipe is not opened here, because that would use up its other end.
    const std::wstring full = win32::fullName(name);
    constexpr std::wstring_view device = LR"(\\.\)", pipe = LR"(\\.\pipe\)";
    const bool isPipe = _wcsnicmp(full.c_str(), pipe.data(), pipe.size()) == 0;
    if (isPipe || (full.starts_with(device) && full.find(L'\\', device.size()) == std::wstring::npos)) {
        location.path = toName(full);
        setType(location, isPipe ? S_IFIFO : S_IFCHR);
        return location;
    }
    location.path = toName(finalName(full));
    if (const int descriptor = openToInspect(name); descriptor >= 0) {
        describe(win32::handleOf(descriptor), location);
        closeDescriptor(descriptor);
    } else {
        location.error = errno;
    }
    return location;
}

} // namespace

Location Location::ofInput(const std::string& name)
{
    return locate(name, standardInput);
}

Location Location::ofOutput(const std::string& name)
{
    return locate(name, standardOutput);
}

bool Location::isSameFile(const Location& other) const
{
    if (descriptor >= 0 && descriptor == other.descriptor)
        return true;
    if (status && !isRegularFile() && !isPipe() && other.status)
        return false;
    // Pipes, missing files and the files of some network drives have no number.
    if (identity.back() != 0 && other.identity.back() != 0)
        return identity == other.identity;
    return !path.empty()
        && CompareStringOrdinal(win32::wide(path).c_str(), -1, win32::wide(other.path).c_str(), -1, TRUE)
        == CSTR_EQUAL;
}

bool Location::isStandardOutput() const
{
    return isSameFile(ofOutput("-"));
}

} // namespace raft::platform
