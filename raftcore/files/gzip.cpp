// SPDX-License-Identifier: MIT
#include "raftcore/files/gzip.h"

#include "raftcore/files/errortext.h"

#include <zlib.h>

namespace raft::files {

Result<std::string> gunzipped(std::string bytes, std::size_t maxBytes)
{
    if (!bytes.starts_with("\x1F\x8B"))
        return bytes;
    constexpr int gzipFormat = MAX_WBITS + 16;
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

} // namespace raft::files
