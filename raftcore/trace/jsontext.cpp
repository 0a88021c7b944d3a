// SPDX-License-Identifier: MIT
#include "raftcore/trace/jsontext.h"

#include <charconv>
#include <cstdint>

namespace raft::trace {

std::string toHex16(std::uint64_t value)
{
    std::string text(16, '0');
    for (std::size_t i = 16; i-- > 0; value >>= 4U)
        text[i] = "0123456789abcdef"[value & 15U];
    return text;
}

std::optional<std::uint64_t> fromHex16(std::string_view text)
{
    if (text.empty() || text.size() > 16)
        return std::nullopt;
    std::uint64_t value = 0;
    const char* const end = text.data() + text.size();
    return std::from_chars(text.data(), end, value, 16).ptr == end ? std::optional(value) : std::nullopt;
}

} // namespace raft::trace
