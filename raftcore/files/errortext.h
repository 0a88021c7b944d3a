// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"
#include "raftcore/text/text.h"

#include <string>
#include <string_view>

// Never defined: lupdate ignores conditions, and takes the translation context from these declarations.
// It needs the global ones because it forgets the namespace in a function that returns a std:: type.
#ifdef RAFTARIUM_LUPDATE
struct ErrorText {
    RAFT_TR_CONTEXT(raft::files)
};
namespace files {
struct ErrorText {
    RAFT_TR_CONTEXT(raft::files)
};
} // namespace files
#endif

namespace raft::files {

// The translation context of messages about files and their contents.
struct ErrorText {
    RAFT_TR_CONTEXT(raft::files)
};

std::string systemReason(int errorNumber); // strerror() in the program's language
std::string sizeText(std::size_t bytes);   // "4 MiB"
Error cannotRead(std::string_view path, std::string_view reason);
Error cannotWrite(std::string_view path, std::string_view reason);

} // namespace raft::files
