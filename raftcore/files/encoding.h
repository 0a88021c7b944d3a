// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/text/utf8.h"

#include <optional>
#include <string>
#include <string_view>

namespace raft::files {

std::string toBase64(std::string_view bytes);
std::optional<std::string> fromBase64(std::string_view text); // accepts only standard base64 with padding

} // namespace raft::files
