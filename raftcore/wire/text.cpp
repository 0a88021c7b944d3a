// SPDX-License-Identifier: MIT
#include "raftcore/wire/text.h"

#include <array>

namespace raft::wire {

namespace {

// How many bytes stand for one byte of a string: 1, 2 for \n and its like, 6 for \u00XX.
constexpr std::array<std::uint8_t, 256> makeEscapeSizes()
{
    std::array<std::uint8_t, 256> sizes{};
    for (std::size_t i = 0; i < sizes.size(); ++i)
        sizes[i] = i < 0x20 ? 6 : 1;
    for (const char c : {'"', '\\', '\b', '\f', '\n', '\r', '\t'})
        sizes[static_cast<unsigned char>(c)] = 2;
    return sizes;
}
constexpr auto escapeSizes = makeEscapeSizes();

std::uint8_t escapeSize(char c)
{
    return escapeSizes[static_cast<unsigned char>(c)];
}

char shortEscape(char c)
{
    switch (c) {
    case '\b':
        return 'b';
    case '\f':
        return 'f';
    case '\n':
        return 'n';
    case '\r':
        return 'r';
    case '\t':
        return 't';
    default:
        return c; // the quote and the backslash stand for themselves
    }
}

// The place of the first byte that must be escaped, or the end. Most text has none, so it looks at whole blocks.
std::size_t findEscape(std::string_view text)
{
    std::size_t from = 0;
    constexpr std::size_t block = 32;
    for (; from + block <= text.size(); from += block) {
        unsigned char found = 0;
        for (std::size_t k = 0; k < block; ++k) {
            const auto byte = static_cast<unsigned char>(text[from + k]);
            found |= static_cast<unsigned char>((byte < 0x20) | (byte == '"') | (byte == '\\'));
        }
        if (found != 0)
            break;
    }
    while (from < text.size() && escapeSize(text[from]) == 1)
        ++from;
    return from;
}

std::size_t escapedSize(std::string_view text)
{
    std::size_t size = findEscape(text);
    for (const char c : text.substr(size))
        size += escapeSize(c);
    return size;
}

constexpr std::string_view base64Suffix = "_base64";

void appendText(std::string& out, std::string_view comma, std::string_view name, std::string_view text)
{
    out.append(comma).push_back('"');
    out.append(name).append("\":\"");
    appendEscaped(out, text);
    out += '"';
}

void appendBase64(std::string& out, std::string_view comma, std::string_view name, std::string_view bytes)
{
    out.append(comma).append(1, '"').append(name).append(base64Suffix).append("\":\"");
    out.append(files::toBase64(bytes)).append(1, '"');
}

constexpr std::size_t base64Size(std::size_t bytes)
{
    return (bytes + 2) / 3 * 4;
}

// Text stays readable unless it is long and escaping would swell it, as with a megabyte of zeros.
bool isSentAsText(std::string_view bytes)
{
    constexpr std::size_t longText = 8'192;
    return isUtf8(bytes) && (bytes.size() <= longText || escapedSize(bytes) <= base64Size(bytes.size()));
}

} // namespace

std::size_t numberSize(std::uint64_t number)
{
    std::size_t size = 1;
    while (number >= 10) {
        number /= 10;
        ++size;
    }
    return size;
}

void appendEscaped(std::string& out, std::string_view text)
{
    constexpr std::string_view digits = "0123456789abcdef";
    std::size_t plain = 0; // from here on nothing is written yet
    for (std::size_t i = findEscape(text); i < text.size(); ++i) {
        const std::uint8_t size = escapeSize(text[i]);
        if (size == 1)
            continue;
        out.append(text.data() + plain, i - plain);
        plain = i + 1;
        if (size == 2) {
            out += '\\';
            out += shortEscape(text[i]);
        } else {
            const auto byte = static_cast<unsigned char>(text[i]);
            out += "\\u00";
            out += digits[byte >> 4U];
            out += digits[byte & 0xFU];
        }
    }
    out.append(text.data() + plain, text.size() - plain);
}

void appendBytes(std::string& out, std::string_view comma, std::string_view name, std::string_view bytes)
{
    if (bytes.empty())
        return;
    if (isSentAsText(bytes))
        appendText(out, comma, name, bytes);
    else
        appendBase64(out, comma, name, bytes);
}

void appendDense(std::string& out, std::string_view comma, std::string_view name, std::string_view bytes)
{
    if (bytes.empty())
        return;
    if (isUtf8(bytes) && escapedSize(bytes) <= base64Size(bytes.size()))
        appendText(out, comma, name, bytes);
    else
        appendBase64(out, comma, name, bytes);
}

std::size_t bytesSize(std::string_view comma, std::string_view name, std::string_view bytes)
{
    if (bytes.empty())
        return 0;
    const std::size_t around = comma.size() + name.size() + std::string_view(R"("":"")").size();
    if (isSentAsText(bytes))
        return around + escapedSize(bytes);
    return around + base64Suffix.size() + base64Size(bytes.size());
}

void appendHex16(std::string& out, std::uint64_t value)
{
    constexpr std::string_view digits = "0123456789abcdef";
    for (unsigned shift = 64; shift != 0; shift -= 4)
        out += digits[(value >> (shift - 4)) & 0xFU];
}

std::optional<std::uint64_t> fromHex16(std::string_view text)
{
    if (text.size() != 16 || text.find_first_not_of("0123456789abcdef") != std::string_view::npos)
        return std::nullopt;
    std::uint64_t value = 0;
    std::from_chars(text.data(), text.data() + text.size(), value, 16);
    return value;
}

} // namespace raft::wire
