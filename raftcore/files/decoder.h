// SPDX-License-Identifier: MIT
#pragma once

#include <string>
#include <string_view>

namespace raft::files {

// Converts UTF-8, UTF-16 or UTF-32 with any line breaks to UTF-8 with "\n", one block at a time.
// The first block determines the encoding.
class Decoder {
public:
    void add(std::string_view bytes, std::string& text);
    void finish(std::string& text);
    std::size_t unitBytes() const { return m_unitBytes; }

private:
    void detect(std::string_view bytes);
    void addUnit(char32_t unit, std::string& text);
    void addCharacter(char32_t code, std::string& text);
    void addByte(char byte, std::string& text);

    std::size_t m_unitBytes = 0; // 0 before the first block
    bool m_isBigEndian = false;
    char32_t m_unit = 0;
    std::size_t m_bytesInUnit = 0;
    char32_t m_highSurrogate = 0;
    std::size_t m_returns = 0; // carriage returns that a line feed may still follow
};

// Removes byte order marks, terminal escapes and trailing blanks from a decoded line.
void cleanLine(std::string& line);

} // namespace raft::files
