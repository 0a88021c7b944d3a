// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/files/output.h"

#define ZLIB_CONST
#include <zlib.h>

namespace raft::files {

// Unpacks gzip data in memory, as readText() does for a file. Other data is returned as it is.
Result<std::string> gunzipped(std::string bytes, std::size_t maxBytes);

// Compresses into a file. The level and `flush` are zlib's, and the last write must have Z_FINISH.
class GzipWriter {
public:
    GzipWriter(OutputFile& file, int level);
    ~GzipWriter() { deflateEnd(&m_stream); }
    GzipWriter(const GzipWriter&) = delete;
    GzipWriter& operator=(const GzipWriter&) = delete;

    Result<Ok> write(std::string_view bytes, int flush = Z_NO_FLUSH);

private:
    OutputFile& m_file;
    z_stream m_stream{};
    std::string m_block = std::string(16'384, '\0');
};

} // namespace raft::files
