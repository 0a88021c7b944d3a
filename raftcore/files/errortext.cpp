// SPDX-License-Identifier: MIT
#include "raftcore/files/errortext.h"

#include "raftcore/files/limits.h"

#include <cerrno>
#include <system_error>

namespace raft::files {

// The C library follows the system's language, not the one chosen in the window.
std::string systemReason(int errorNumber)
{
    switch (errorNumber) {
    case ENOENT:
        return ErrorText::tr("No such file or directory");
    case EACCES:
        return ErrorText::tr("Permission denied");
    case EPERM:
        return ErrorText::tr("Operation not permitted");
    case EEXIST:
        return ErrorText::tr("File exists");
    case EISDIR:
        return ErrorText::tr("It is a directory, not a file");
    case ENOTDIR:
        return ErrorText::tr("Not a directory");
    case ENOTEMPTY:
        return ErrorText::tr("Directory not empty");
    case ENOSPC:
        return ErrorText::tr("No space left on device");
    case EDQUOT:
        return ErrorText::tr("Disk quota exceeded");
    case EFBIG:
        return ErrorText::tr("File too large");
    case EROFS:
        return ErrorText::tr("Read-only file system");
    case ENAMETOOLONG:
        return ErrorText::tr("File name too long");
    case ELOOP:
        return ErrorText::tr("Too many levels of symbolic links");
    case EMFILE:
    case ENFILE:
        return ErrorText::tr("Too many open files");
    case ENOMEM:
        return ErrorText::tr("Out of memory");
    case EBUSY:
        return ErrorText::tr("Device or resource busy");
    case ETXTBSY:
        return ErrorText::tr("Another program is using the file");
    case EILSEQ:
        return ErrorText::tr("The name has a character that this system does not allow");
    case EPIPE:
        return ErrorText::tr("Broken pipe");
    case 0:
    case EIO:
        return ErrorText::tr("Input/output error");
    default:
        return ErrorText::tr("System error %1 (%2)")
            .arg(errorNumber, std::generic_category().message(errorNumber));
    }
}

std::string sizeText(std::size_t bytes)
{
    if (bytes % limit::MiB == 0)
        return std::to_string(bytes / limit::MiB) + " MiB";
    return bytes % limit::KiB == 0 ? std::to_string(bytes / limit::KiB) + " KiB"
                                   : std::to_string(bytes) + " B";
}

Error cannotRead(std::string_view path, std::string_view reason)
{
    return Error{ErrorText::tr("%1: cannot be read: %2").arg(path, reason)};
}

Error cannotWrite(std::string_view path, std::string_view reason)
{
    return Error{ErrorText::tr("%1: cannot be written: %2").arg(path, reason)};
}

} // namespace raft::files
