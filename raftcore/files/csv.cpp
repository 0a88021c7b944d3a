// SPDX-License-Identifier: MIT
#include "raftcore/files/csv.h"

#include "raftcore/files/errortext.h"

#include <algorithm>
#include <array>

namespace raft::files {

namespace {

constexpr std::size_t lastHeaderLine = 50;
constexpr std::size_t maxCsvCells = 16'384; // as in Excel; the last cell takes the rest

// Spreadsheets and web pages also pad cells with no-break spaces.
std::string_view withoutPadding(std::string_view cell)
{
    constexpr std::array<std::string_view, 5> blanks{" ", "\t", "\n", "\u00A0", "\u3000"};
    for (std::size_t before = 0; before != cell.size();) {
        before = cell.size();
        for (const std::string_view blank : blanks) {
            cell.remove_prefix(cell.starts_with(blank) ? blank.size() : 0);
            cell.remove_suffix(cell.ends_with(blank) ? blank.size() : 0);
        }
    }
    return cell;
}

} // namespace

std::optional<CsvReader> CsvReader::afterHeader(std::string_view text,
                                                const std::function<std::size_t(const CsvRow&)>& rate)
{
    std::optional<CsvReader> best;
    std::size_t bestRating = 0;
    for (CsvReader start(text, ','); start.m_line <= lastHeaderLine && !start.m_text.empty();
         start.skipLine()) {
        for (const char separator : separators) {
            CsvReader reader = start;
            reader.m_separator = separator;
            const std::size_t rating = reader.readAny(reader.m_header) ? rate(reader.m_header) : 0;
            const bool isWider = best && rating == bestRating && best->m_header.line == start.m_line
                && reader.m_header.separators > best->m_header.separators;
            if (rating > bestRating || isWider) {
                bestRating = rating;
                best = std::move(reader);
            }
        }
    }
    return best;
}

Result<bool> CsvReader::read(CsvRow& row)
{
    // In a column that is named "#", a cell such as "#1" is data.
    const bool isNumbered = !m_header.cells.empty() && m_header.cells.front() == "#";
    while (!m_text.empty()) {
        const bool isData = isNumbered && m_text.size() > 1 && m_text[1] >= '0' && m_text[1] <= '9';
        if (m_text.starts_with('#') && !isData)
            skipLine();
        else if (!readAny(row))
            return Error{ErrorText::tr("line %1: a quote (\") is not closed; remove it, or close it in the "
                                       "same cell")
                             .arg(m_line)};
        else if (!row.cells.empty())
            return true;
    }
    return false;
}

void CsvReader::skipLine()
{
    m_text.remove_prefix(std::min(m_text.find('\n'), m_text.size() - 1) + 1);
    ++m_line;
}

bool CsvReader::readAny(CsvRow& row)
{
    row.line = m_line;
    row.cells.assign(1, {});
    row.separators = 0;
    bool mayOpenQuote = true; // Elsewhere than at the start of a cell, a quote is an ordinary character.
    while (!m_text.empty() && m_text.front() != '\n') {
        const char letter = m_text.front();
        m_text.remove_prefix(1);
        if (letter == m_separator && row.cells.size() < maxCsvCells) {
            row.cells.emplace_back();
            ++row.separators;
            mayOpenQuote = true;
        } else if (letter == '"' && mayOpenQuote) {
            mayOpenQuote = false;
            if (!readQuoted(row.cells.back()))
                return false;
        } else {
            row.cells.back() += letter;
            mayOpenQuote = mayOpenQuote && (letter == ' ' || letter == '\t');
        }
    }
    if (!m_text.empty())
        skipLine();
    for (std::string& cell : row.cells)
        cell = std::string(withoutPadding(cell));
    while (!row.cells.empty() && row.cells.back().empty())
        row.cells.pop_back();
    return true;
}

bool CsvReader::readQuoted(std::string& cell)
{
    for (;;) {
        const std::size_t quote = m_text.find('"');
        if (quote == std::string_view::npos)
            return false;
        cell += m_text.substr(0, quote);
        m_text.remove_prefix(quote + 1);
        if (!m_text.starts_with('"'))
            break;
        cell += '"';
        m_text.remove_prefix(1);
    }
    // A stray quote seems to be closed by the one that opens a cell of a later row, but then text follows it.
    const auto lineBreaks = static_cast<std::size_t>(std::ranges::count(cell, '\n'));
    const std::size_t next = m_text.find_first_not_of(' ');
    if (lineBreaks > 0 && next != std::string_view::npos && m_text[next] != m_separator
        && m_text[next] != '\n')
        return false;
    m_line += lineBreaks;
    return true;
}

} // namespace raft::files
