// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raft::files {

struct CsvRow {
    std::size_t line = 0;           // where it begins, counted from 1
    std::vector<std::string> cells; // without quotes, surrounding blanks, or empty cells at the end
    std::size_t separators = 0;     // including those before empty cells at the end
};

// Reads a table as people and spreadsheets save it: RFC 4180, with commas, semicolons, tabs or vertical bars.
// The text comes from readText() or cleanText(), and must outlive the reader.
class CsvReader {
public:
    static constexpr std::string_view separators = ",;\t|";

    // For a table without a header.
    CsvReader(std::string_view text, char separator) : m_text(text), m_separator(separator) { }

    // Finds the header and its separator among the first lines, which may also hold a title or Excel's "sep=;".
    // `rate` says how many column names it knows in a row, or 0 if the row cannot be the header.
    static std::optional<CsvReader> afterHeader(std::string_view text,
                                                const std::function<std::size_t(const CsvRow&)>& rate);

    const CsvRow& header() const { return m_header; }
    char separator() const { return m_separator; }

    // Skips empty rows, and comments that begin with "#". False at the end. The error names the line.
    Result<bool> read(CsvRow& row);

private:
    bool readAny(CsvRow& row); // false if a quote is not closed
    bool readQuoted(std::string& cell);
    void skipLine();

    std::string_view m_text; // what is left
    char m_separator;
    std::size_t m_line = 1;
    CsvRow m_header;
};

} // namespace raft::files
