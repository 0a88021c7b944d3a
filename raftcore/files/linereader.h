// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"
#include "raftcore/files/limits.h"

#include <QStringConverter>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

struct gzFile_s;

namespace raft::files {

// Converts text from the encoding that its byte order mark names, one block at a time.
// Other bytes pass unchanged, because a log or a damaged recording may have some that are not UTF-8.
class ToUtf8 {
public:
    explicit ToUtf8(std::string_view firstBlock);

    bool isNeeded() const { return m_encoding != QStringConverter::Utf8; }
    std::string convert(std::string_view block);

private:
    QStringConverter::Encoding m_encoding;
    QStringDecoder m_decoder{m_encoding};
    QStringEncoder m_encoder{QStringConverter::Utf8};
};

// Reads a file as clean UTF-8 lines, however it was saved (see input.h). "-" is standard input.
class LineReader {
public:
    static constexpr std::size_t maxLine = limit::recordingLineBytes;

    static Result<std::unique_ptr<LineReader>> open(const std::string& path,
                                                    std::size_t maxLineBytes = maxLine);
    ~LineReader();
    LineReader(const LineReader&) = delete;
    LineReader& operator=(const LineReader&) = delete;

    // Unended: the last line has no line break, so it may be incomplete. Torn: the gzip stream is incomplete.
    enum class Next : std::uint8_t { Line, Unended, End, Torn, TooLong, Failed };
    // The next line that is not blank. It ends with "\n" and is valid until the next call.
    Next next(std::string_view& line);
    Next nextOrBlank(std::string_view& line);

    std::uint64_t number() const { return m_number; } // of the last line read, from 1
    double progress() const;                          // 0 to 1
    // The least size of the whole text, judging by the size of the file and by what has been read.
    std::uint64_t knownBytes() const;
    std::uint64_t fileBytes() const { return m_fileBytes; } // 0 for a pipe
    const std::string& failure() const { return m_failure; }

private:
    LineReader() = default;
    void fill();

    gzFile_s* m_file = nullptr;
    int m_descriptor = -1; // It belongs to m_file.
    std::size_t m_maxLineBytes = 0;
    std::uint64_t m_fileBytes = 0; // 0 for a pipe
    std::uint64_t m_decodedBytes = 0;
    std::optional<ToUtf8> m_toUtf8;
    std::size_t m_heldReturns = 0; // They ended the last block, and a line feed may follow.
    std::string m_block;           // decoded
    std::string_view m_unread;     // part of m_block
    std::string m_line;
    std::uint64_t m_number = 0;
    bool m_hasEscapes = false; // in m_block
    bool m_atEnd = false;
    bool m_torn = false;
    std::string m_failure;
};

} // namespace raft::files
