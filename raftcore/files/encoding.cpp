// SPDX-License-Identifier: MIT
#include "raftcore/files/encoding.h"

#include <array>
#include <cstdint>
#include <cstring>

namespace raft::files {

namespace {

constexpr std::string_view alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
constexpr std::uint64_t highBits = 0x8080'8080'8080'8080U;

constexpr std::uint8_t notBase64 = 0xFF;
constexpr auto base64Values = [] {
    std::array<std::uint8_t, 256> values{};
    values.fill(notBase64);
    for (std::size_t value = 0; value < alphabet.size(); ++value)
        values[static_cast<unsigned char>(alphabet[value])] = static_cast<std::uint8_t>(value);
    return values;
}();

bool isTail(unsigned char byte)
{
    return (byte & 0xC0U) == 0x80U;
}

// The length of the sequence at the start of `s`, 0 when it is malformed. Unicode, table 3-7.
std::size_t sequenceSize(const unsigned char* s, std::size_t left)
{
    const unsigned char c = s[0];
    if (c < 0x80)
        return 1;
    if (c < 0xC2)
        return 0;
    if (c < 0xE0)
        return left >= 2 && isTail(s[1]) ? 2 : 0;
    if (c < 0xF0) {
        if (left < 3 || !isTail(s[1]) || !isTail(s[2]))
            return 0;
        const bool overlong = c == 0xE0 && s[1] < 0xA0;
        const bool surrogate = c == 0xED && s[1] >= 0xA0;
        return overlong || surrogate ? 0 : 3;
    }
    if (c > 0xF4 || left < 4 || !isTail(s[1]) || !isTail(s[2]) || !isTail(s[3]))
        return 0;
    const bool overlong = c == 0xF0 && s[1] < 0x90;
    const bool tooHigh = c == 0xF4 && s[1] >= 0x90;
    return overlong || tooHigh ? 0 : 4;
}

} // namespace

bool isUtf8(std::string_view bytes)
{
    const auto* s = reinterpret_cast<const unsigned char*>(bytes.data());
    std::size_t i = 0;
    while (i < bytes.size()) {
        std::uint64_t eight = 0;
        if (bytes.size() - i >= sizeof eight) { // nearly everything is ASCII: eight at a time
            std::memcpy(&eight, s + i, sizeof eight);
            if ((eight & highBits) == 0) {
                i += sizeof eight;
                continue;
            }
        }
        const std::size_t n = sequenceSize(s + i, bytes.size() - i);
        if (n == 0)
            return false;
        i += n;
    }
    return true;
}

std::string toBase64(std::string_view bytes)
{
    std::string text;
    text.reserve((bytes.size() + 2) / 3 * 4);
    for (std::size_t i = 0; i < bytes.size(); i += 3) {
        std::uint32_t group = 0;
        for (std::size_t k = 0; k < 3; ++k)
            group = (group << 8U) | (i + k < bytes.size() ? static_cast<unsigned char>(bytes[i + k]) : 0U);
        for (unsigned k = 0; k < 4; ++k) {
            const bool isPadding = k > bytes.size() - i;
            text += isPadding ? '=' : alphabet[(group >> (18U - 6U * k)) & 63U];
        }
    }
    return text;
}

std::optional<std::string> fromBase64(std::string_view text)
{
    if (text.size() % 4 != 0)
        return std::nullopt;
    std::string bytes;
    bytes.reserve(text.size() / 4 * 3);
    for (std::size_t i = 0; i < text.size(); i += 4) {
        std::uint32_t group = 0;
        unsigned padding = 0;
        for (std::size_t k = 0; k < 4; ++k) {
            const char c = text[i + k];
            const std::uint8_t value = base64Values[static_cast<unsigned char>(c)];
            if (c == '=' && i + 4 == text.size() && k >= 2)
                ++padding;
            else if (padding != 0 || value == notBase64)
                return std::nullopt;
            group = (group << 6U) | (c == '=' ? 0U : static_cast<std::uint32_t>(value));
        }
        for (unsigned k = 0; k < 3 - padding; ++k)
            bytes += static_cast<char>(static_cast<unsigned char>(group >> (16U - 8U * k)));
    }
    return bytes;
}

} // namespace raft::files
