// SPDX-License-Identifier: MIT
#include "raftcore/files/decoder.h"

#include "raftcore/files/terminaltext.h"
#include "raftcore/text/utf8.h"

#include <utility>

namespace raft::files {

void Decoder::detect(std::string_view bytes)
{
    using namespace std::string_view_literals;
    // Without a byte order mark, UTF-16 shows in the zero bytes of the first two characters.
    const auto hasZerosFrom = [bytes](std::size_t i) {
        return bytes.size() >= 4 && bytes[i] == 0 && bytes[i + 2] == 0 && bytes[1 - i] != 0
            && bytes[3 - i] != 0;
    };
    m_isBigEndian = bytes.starts_with("\0\0\xFE\xFF"sv) || bytes.starts_with("\xFE\xFF") || hasZerosFrom(0);
    if (bytes.starts_with("\xFF\xFE\0\0"sv) || bytes.starts_with("\0\0\xFE\xFF"sv))
        m_unitBytes = 4;
    else
        m_unitBytes = m_isBigEndian || bytes.starts_with("\xFF\xFE") || hasZerosFrom(1) ? 2 : 1;
}

void Decoder::add(std::string_view bytes, std::string& text)
{
    if (m_unitBytes == 0)
        detect(bytes);
    if (m_unitBytes == 1 && m_returns == 0 && bytes.find('\r') == std::string_view::npos) {
        text += bytes;
        return;
    }
    for (const char byte : bytes) {
        if (m_unitBytes == 1) {
            addByte(byte, text);
            continue;
        }
        const char32_t value = static_cast<unsigned char>(byte);
        m_unit = m_isBigEndian ? m_unit << 8U | value : m_unit | value << (8 * m_bytesInUnit);
        if (++m_bytesInUnit == m_unitBytes) {
            m_bytesInUnit = 0;
            addUnit(std::exchange(m_unit, U'\0'), text);
        }
    }
}

void Decoder::finish(std::string& text)
{
    if (m_bytesInUnit != 0 || m_highSurrogate != 0)
        addCharacter(replacementCharacter, text);
    text.append(m_returns, '\n');
}

void Decoder::addUnit(char32_t unit, std::string& text)
{
    const bool isLow = unit >= 0xDC00 && unit < 0xE000;
    if (const char32_t high = std::exchange(m_highSurrogate, U'\0'); high != 0) {
        if (isLow)
            return addCharacter(0x10000 + ((high - 0xD800) << 10U) + (unit - 0xDC00), text);
        addCharacter(replacementCharacter, text);
    }
    if (unit >= 0xD800 && unit < 0xDC00)
        m_highSurrogate = unit;
    else
        addCharacter(isLow || unit > 0x10FFFF ? replacementCharacter : unit, text);
}

void Decoder::addCharacter(char32_t code, std::string& text)
{
    if (code < 0x80)
        return addByte(static_cast<char>(code), text);
    text.append(std::exchange(m_returns, 0), '\n');
    appendUtf8(text, code);
}

// CR CR LF is one line break too: Windows writes it when a program prints CR LF in text mode.
void Decoder::addByte(char byte, std::string& text)
{
    if (byte != '\r') {
        if (byte != '\n' && m_returns > 0)
            text.append(m_returns, '\n');
        m_returns = 0;
        text += byte;
    } else if (m_returns < 2) {
        ++m_returns;
    } else {
        text += '\n';
    }
}

void cleanLine(std::string& line)
{
    constexpr std::string_view mark = "\xEF\xBB\xBF"; // on any line, because files get concatenated
    removeEscapes(line);
    std::size_t start = 0;
    while (std::string_view(line).substr(start).starts_with(mark))
        start += mark.size();
    line.erase(0, start);
    line.resize(line.find_last_not_of(" \t\x1a") + 1); // DOS tools end a file with Ctrl+Z
}

} // namespace raft::files
