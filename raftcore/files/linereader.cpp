// SPDX-License-Identifier: MIT
#include "raftcore/files/linereader.h"

#include "raftcore/files/errortext.h"
#include "raftcore/platform/descriptors.h"

#include <zlib.h>

#include <algorithm>
#include <array>
#include <cerrno>

namespace raft::files {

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
    return std::max<std::uint64_t>(m_decodedBytes,
                                   m_fileBytes / std::max<std::size_t>(m_decoder.unitBytes(), 1));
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
    m_block.clear();
    if (count > 0)
        m_decoder.add({bytes.data(), static_cast<std::size_t>(count)}, m_block);
    m_atEnd = count <= 0 || !m_failure.empty();
    if (m_atEnd)
        m_decoder.finish(m_block);
    m_unread = m_block;
    m_hasEscapes = m_unread.find('\x1b') != std::string_view::npos;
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
