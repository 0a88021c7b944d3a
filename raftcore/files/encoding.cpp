// SPDX-License-Identifier: MIT
#include "raftcore/files/encoding.h"

#include <array>
#include <cstdint>

namespace raft::files {

namespace {

constexpr std::string_view alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

constexpr std::uint8_t notBase64 = 0xFF;
constexpr auto base64Values = [] {
    std::array<std::uint8_t, 256> values{};
    values.fill(notBase64);
    for (std::size_t value = 0; value < alphabet.size(); ++value)
        values[static_cast<unsigned char>(alphabet[value])] = static_cast<std::uint8_t>(value);
    return values;
}();

} // namespace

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
