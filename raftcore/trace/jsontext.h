// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/files/encoding.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace raft::trace {

using files::fromBase64;
using raft::isUtf8;
using files::toBase64;
std::string toHex16(std::uint64_t value);
std::optional<std::uint64_t> fromHex16(std::string_view text); // 1 to 16 hex digits

} // namespace raft::trace
