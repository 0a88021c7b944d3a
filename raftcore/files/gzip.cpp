// SPDX-License-Identifier: MIT
#include "raftcore/files/gzip.h"

#include "raftcore/files/errortext.h"

#include <cerrno>

namespace raft::files {

constexpr int gzipFormat = MAX_WBITS + 16;

Result<std::string> gunzipped(std::string bytes, std::size_t maxBytes)
{
    if (!bytes.starts_with("\x1F\x8B"))
        return bytes;
    std::string text(maxBytes, '\0');
    z_stream stream{};
    stream.next_in = reinterpret_cast<Bytef*>(bytes.data());
    stream.avail_in = static_cast<uInt>(bytes.size());
    stream.next_out = reinterpret_cast<Bytef*>(text.data());
    stream.avail_out = static_cast<uInt>(text.size());
    const bool isWhole =
        inflateInit2(&stream, gzipFormat) == Z_OK && inflate(&stream, Z_FINISH) == Z_STREAM_END;
    inflateEnd(&stream);
    if (isWhole)
        return text.substr(0, stream.total_out);
    return Error{stream.avail_out == 0
                     ? ErrorText::tr("the gzip data holds more than %1").arg(sizeText(maxBytes))
                     : ErrorText::tr("the gzip data is damaged")};
}

GzipWriter::GzipWriter(OutputFile& file, int level) : m_file(file)
{
    constexpr int memoryLevel = 8;
    deflateInit2(&m_stream, level, Z_DEFLATED, gzipFormat, memoryLevel, Z_DEFAULT_STRATEGY);
}

Result<Ok> GzipWriter::write(std::string_view bytes, int flush)
{
    m_stream.next_in = reinterpret_cast<const Bytef*>(bytes.data());
    m_stream.avail_in = static_cast<uInt>(bytes.size());
    for (m_stream.avail_out = 0; m_stream.avail_out == 0;) {
        m_stream.next_out = reinterpret_cast<Bytef*>(m_block.data());
        m_stream.avail_out = static_cast<uInt>(m_block.size());
        if (deflate(&m_stream, flush) == Z_STREAM_ERROR) // The constructor got no memory.
            return Error{systemReason(ENOMEM)};
        if (auto written = m_file.write({m_block.data(), m_block.size() - m_stream.avail_out}); !written)
            return written;
    }
    return Ok{};
}

} // namespace raft::files
