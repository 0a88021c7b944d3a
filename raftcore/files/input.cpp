// SPDX-License-Identifier: MIT
#include "raftcore/files/input.h"

#include "raftcore/files/errortext.h"
#include "raftcore/files/linereader.h"
#include "raftcore/platform/descriptors.h"

#include <cerrno>

namespace raft::files {

Result<Ok> readLines(const std::string& path, std::size_t maxBytes, std::size_t maxLineBytes,
                     const std::function<Result<Ok>(std::string_view)>& take)
{
    const auto opened = LineReader::open(path, maxLineBytes);
    if (!opened)
        return opened.error();
    LineReader& reader = **opened;
    while (reader.knownBytes() <= maxBytes) {
        std::string_view line;
        switch (reader.nextOrBlank(line)) {
        case LineReader::Next::Line:
        case LineReader::Next::Unended:
            if (auto taken = take(line.substr(0, line.size() - 1)); !taken)
                return taken;
            break;
        case LineReader::Next::End:
            return Ok{};
        case LineReader::Next::Torn:
            return cannotRead(path, ErrorText::tr("the gzip data is incomplete"));
        case LineReader::Next::TooLong:
            return Error{ErrorText::tr("%1: line %2 is longer than %3")
                             .arg(path, reader.number(), sizeText(maxLineBytes))};
        case LineReader::Next::Failed:
            return cannotRead(path, reader.failure());
        }
    }
    return Error{ErrorText::tr("%1: the file is longer than %2").arg(path, sizeText(maxBytes))};
}

Result<std::string> readText(const std::string& path, std::size_t maxBytes)
{
    std::string text;
    const auto done = readLines(path, maxBytes, maxBytes, [&](std::string_view line) -> Result<Ok> {
        text += line;
        if (text.size() < maxBytes) // a line break that the file lacks must not exceed the limit
            text += '\n';
        return Ok{};
    });
    if (!done)
        return done.error();
    return text;
}

std::string decodeText(std::string_view bytes)
{
    return cleanText(ToUtf8(bytes).convert(bytes));
}

Result<Ok> checkReadable(const std::string& path)
{
    if (path != "-" && !platform::isReadable(path))
        return cannotRead(path, systemReason(errno));
    return Ok{};
}

} // namespace raft::files
