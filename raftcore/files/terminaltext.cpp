// SPDX-License-Identifier: MIT
#include "raftcore/files/terminaltext.h"

#include <algorithm>
#include <array>
#include <cstdio>

namespace raft::files {

namespace {

struct Control {
    std::size_t bytes = 0; // 0 for an ordinary character
    unsigned code = 0;
};

Control leadingControl(std::string_view text)
{
    const auto byte = [text](std::size_t i) -> unsigned {
        return i < text.size() ? static_cast<unsigned char>(text[i]) : 0U;
    };
    const unsigned first = byte(0);
    if (first == '\t' || first == '\n' || (first == '\r' && byte(1) == '\n'))
        return {};
    if (first < 0x20 || first == 0x7F)
        return {1, first};
    if (first == 0xC2 && byte(1) >= 0x80 && byte(1) < 0xA0)
        return {2, byte(1)};
    if (first == 0xE2 && byte(1) >= 0x80 && byte(2) >= 0x80) {
        const unsigned code = 0x2000U | (byte(1) & 0x3FU) << 6U | (byte(2) & 0x3FU);
        if ((code >= 0x2028 && code <= 0x202E) || (code >= 0x2066 && code <= 0x2069))
            return {3, code};
    }
    return {};
}

std::string replaceControls(std::string_view text, std::string (*replacement)(unsigned))
{
    std::string result;
    result.reserve(text.size());
    while (!text.empty()) {
        const Control control = leadingControl(text);
        if (control.bytes == 0)
            result += text.front();
        else
            result += replacement(control.code);
        text.remove_prefix(std::max<std::size_t>(control.bytes, 1));
    }
    return result;
}

// The length of the ECMA-48 sequence with which `text` starts.
std::size_t escapeLength(std::string_view text)
{
    if (text.starts_with("\x1b]")) { // ends with BEL, or with ESC and a backslash: a sequence of its own
        const std::size_t end = text.find_first_of("\a\x1b", 2);
        return end == std::string_view::npos ? 2 : end + (text[end] == '\a' ? 1 : 0);
    }
    const bool hasParameters = text.starts_with("\x1b[");
    std::size_t end = hasParameters ? 2 : 1;
    while (end < text.size() && text[end] >= ' ' && text[end] <= (hasParameters ? '?' : '/'))
        ++end;
    return end < text.size() && text[end] >= '0' && text[end] <= '~' ? end + 1 : end;
}

} // namespace

std::string printable(std::string_view text)
{
    return replaceControls(text, [](unsigned code) {
        const bool isIsolate = code == 0x2068 || code == 0x2069;
        return std::string(isIsolate ? "" : "\xEF\xBF\xBD");
    });
}

std::string printableJson(std::string_view json)
{
    return replaceControls(json, [](unsigned code) {
        std::array<char, 16> escape{};
        std::snprintf(escape.data(), escape.size(), "\\u%04x", code);
        return std::string(escape.data());
    });
}

void removeEscapes(std::string& line)
{
    std::size_t kept = std::min(line.find('\x1b'), line.size());
    for (std::size_t next = kept; next < line.size();) {
        if (line[next] == '\x1b')
            next += escapeLength(std::string_view(line).substr(next));
        else
            line[kept++] = line[next++];
    }
    line.resize(kept);
}

} // namespace raft::files
