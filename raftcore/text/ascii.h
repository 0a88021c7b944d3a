// SPDX-License-Identifier: MIT
#pragma once

#include <string>
#include <string_view>

namespace raft {

// Changes only the letters A to Z. Unlike std::tolower, it ignores the locale, so UTF-8 stays intact.
constexpr char toAsciiLower(char c)
{
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

inline std::string toAsciiLower(std::string_view bytes)
{
    std::string lower(bytes);
    for (char& c : lower)
        c = toAsciiLower(c);
    return lower;
}

} // namespace raft
