// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/entry.h"

#include <string>
#include <string_view>

// A scenario that gives only the terms of a log fills it with commands such as "set e4 t2", which mean nothing.
namespace raft::trace {

inline constexpr std::string_view fillerKey = "set e", fillerValue = " t";

inline std::string fillerCommand(Term term, Index index)
{
    return std::string(fillerKey)
        .append(std::to_string(index.value()))
        .append(fillerValue)
        .append(std::to_string(term.value()));
}

// An entry does not know its index, so the command may name any.
inline bool isFiller(const Entry& entry)
{
    const std::string_view command = entry.data;
    const std::size_t end = command.find_first_not_of("0123456789", fillerKey.size());
    return command.starts_with(fillerKey) && end != fillerKey.size() && end != std::string_view::npos
        && command.substr(end) == std::string(fillerValue) + std::to_string(entry.term.value());
}

} // namespace raft::trace
