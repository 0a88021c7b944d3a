// SPDX-License-Identifier: MIT
#include "raftcore/files/linereader.h"

#include "raftcore/files/cleaning.h"
#include "raftcore/files/errortext.h"
#include "raftcore/platform/descriptors.h"

#include <zlib.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <utility>

namespace raft::files {

ToUtf8::ToUtf8(std::string_view firstBlock)
    : m_encoding(QStringConverter::encodingForData(firstBlock).value_or(QStringConverter::Utf8))
{ }

std::string ToUtf8::convert(std::string_view block)
{
    if (!isNeeded())
        return std::string(block);
    return QByteArray(m_encoder.encode(QString(m_decoder.decode(block)))).toStdString();
}

Result<std::unique_ptr<LineReader>> LineReader::open(const std::string& path, std::size_t maxLineBytes)
{
    const int descriptor =
        path == "-" ? platform::duplicate(platform::standardInput) : platform::openForReading(path);
    if (descriptor < 0)
        return cannotRead(path, systemReason(errno));
    std::unique_ptr<LineReader> reader(new LineReader);
    reader->m_file = gzdopen(descriptor, "rb");
    if (!reader->m_file) {
        platform::closeDescriptor(descriptor);
        return cannotRead(path, systemReason(ENOMEM));
    }
    gzbuffer(reader->m_file, 32 * limit::KiB);
    reader->m_descriptor = descriptor;
    reader->m_fileBytes = platform::regularFileSize(descriptor);
    reader->m_maxLineBytes = maxLineBytes;
    reader->fill();
    if (!reader->m_failure.empty())
        return cannotRead(path, reader->m_failure);
    // Text in UTF-16 without a mark would otherwise be reported as damaged, or be imported as nonsense.
    if (std::ranges::count(reader->m_unread.substr(0, 2), '\0') == 1)
        return cannotRead(
            path, ErrorText::tr("it is neither UTF-8 nor UTF-16 with a byte order mark; save text as UTF-8"));
    return reader;
}

LineReader::~LineReader()
{
    if (m_file)
        gzclose(m_file);
}

double LineReader::progress() const
{
    const std::uint64_t at = platform::positionIn(m_descriptor); // gzoffset() has only 32 bits on Windows.
    return m_fileBytes == 0 ? 0.0 : std::min(1.0, static_cast<double>(at) / static_cast<double>(m_fileBytes));
}

std::uint64_t LineReader::knownBytes() const
{
    const std::uint64_t mostBytesPerLetter = m_toUtf8->isNeeded() ? sizeof(char32_t) : 1;
    return std::max(m_decodedBytes, m_fileBytes / mostBytesPerLetter);
}

void LineReader::fill()
{
    std::array<char, 64 * limit::KiB> bytes;
    const int count = gzread(m_file, bytes.data(), sizeof bytes);
    const int errorNumber = errno;
    int code = Z_OK;
    gzerror(m_file, &code);
    m_torn = code == Z_BUF_ERROR || (m_torn && code == Z_OK); // zlib 1.3.2 reports it only once
    if (code == Z_ERRNO)
        m_failure = systemReason(errorNumber);
    else if (code != Z_OK && !m_torn)
        m_failure = ErrorText::tr("the gzip data is damaged");
    m_atEnd = count <= 0 || !m_failure.empty();
    const std::string_view block(bytes.data(), static_cast<std::size_t>(std::max(count, 0)));
    if (!m_toUtf8)
        m_toUtf8.emplace(block);
    m_block = m_toUtf8->convert(block);
    m_block.insert(0, std::exchange(m_heldReturns, 0), '\r');
    for (; !m_atEnd && m_heldReturns < 2 && m_block.ends_with('\r'); ++m_heldReturns)
        m_block.pop_back();
    unifyLineBreaks(m_block);
    m_unread = m_block;
    m_hasEscapes = m_unread.contains('\x1b');
    m_decodedBytes += m_block.size();
}

LineReader::Next LineReader::nextOrBlank(std::string_view& line)
{
    // Most lines need no cleaning, and so no copy.
    if (const std::size_t size = m_unread.find('\n'); !m_hasEscapes && size != std::string_view::npos
        && size > 0 && size <= m_maxLineBytes && m_unread.front() != '\xEF' && m_unread[size - 1] > ' ') {
        line = m_unread.substr(0, size + 1);
        m_unread.remove_prefix(size + 1);
        ++m_number;
        return Next::Line;
    }
    m_line.clear();
    bool hasBreak = false;
    while (!hasBreak && !(m_unread.empty() && m_atEnd)) {
        if (m_unread.empty())
            fill();
        const std::string_view part = m_unread.substr(0, m_unread.find('\n'));
        if (m_line.size() + part.size() > m_maxLineBytes) {
            ++m_number;
            return Next::TooLong;
        }
        m_line += part;
        hasBreak = part.size() < m_unread.size();
        m_unread.remove_prefix(part.size() + (hasBreak ? 1 : 0));
    }
    cleanLine(m_line);
    if (!hasBreak && !m_failure.empty())
        return Next::Failed;
    if (!hasBreak && (m_torn || m_line.empty()))
        return m_torn ? Next::Torn : Next::End;
    ++m_number;
    line = m_line += '\n';
    return hasBreak ? Next::Line : Next::Unended;
}

LineReader::Next LineReader::next(std::string_view& line)
{
    Next found = nextOrBlank(line);
    while (found == Next::Line && line.size() == 1)
        found = nextOrBlank(line);
    return found;
}

} // namespace raft::files
