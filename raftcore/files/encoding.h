// SPDX-License-Identifier: MIT
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace raft::files {

bool isUtf8(std::string_view bytes); // well formed: no overlong forms, no surrogates, nothing above U+10FFFF
std::string toBase64(std::string_view bytes);
std::optional<std::string> fromBase64(std::string_view text); // accepts only standard base64 with padding

} // namespace raft::files
