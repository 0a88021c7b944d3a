// SPDX-License-Identifier: MIT
#include "raftcore/text/utf8.h"

#include <algorithm>
#include <cstdint>
#include <cstring>

namespace raft {

namespace {

constexpr std::uint64_t highBits = 0x8080'8080'8080'8080U;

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
        for (std::uint64_t eight = 0; bytes.size() - i >= sizeof eight;
             i += sizeof eight) { // nearly everything is ASCII
            std::memcpy(&eight, s + i, sizeof eight);
            if ((eight & highBits) != 0)
                break;
        }
        while (i < bytes.size() && s[i] < 0x80)
            ++i;
        if (i == bytes.size())
            break;
        const std::size_t n = sequenceSize(s + i, bytes.size() - i);
        if (n == 0)
            return false;
        i += n;
    }
    return true;
}

char32_t takeCharacter(std::string_view& bytes)
{
    const auto* sequence = reinterpret_cast<const unsigned char*>(bytes.data());
    const std::size_t size = sequenceSize(sequence, bytes.size());
    bytes.remove_prefix(std::max<std::size_t>(size, 1));
    if (size <= 1)
        return size == 1 ? char32_t{sequence[0]} : replacementCharacter;
    char32_t character = sequence[0] & (0x7FU >> size);
    for (std::size_t i = 1; i < size; ++i)
        character = (character << 6U) | (sequence[i] & 0x3FU);
    return character;
}

void appendUtf8(std::string& bytes, char32_t character)
{
    const unsigned tails = character < 0x80 ? 0 : character < 0x800 ? 1 : character < 0x10000 ? 2 : 3;
    const unsigned lead = tails == 0 ? 0 : 0xFF80U >> tails;
    bytes += static_cast<char>(lead | (character >> (6 * tails)));
    for (unsigned left = tails; left > 0; --left)
        bytes += static_cast<char>(0x80U | ((character >> (6 * (left - 1))) & 0x3FU));
}

} // namespace raft
