// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/rows.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/position/position.h"

#include <algorithm>
#include <utility>

namespace raft::position {

namespace {

class TableReader {
    using enum Token::Kind;

public:
    Result<Table> read(const Tokens& tokens, Flip flip)
    {
        splitLines(tokens);
        joinLabelsAboveLogs();
        if (hasNumbersOnTwoSides())
            return Error{
                PositionTr::tr(
                    "the numbers under “%1” can be nodes or indexes; name the nodes S1, S2 and so on")
                    .arg(ui::text::plain(m_lines[0][0].text, 30))};
        if (const Result<Ok> turned = hasNodesInColumns() ? turnColumns() : Ok{}; !turned)
            return turned.error();
        if (const Result<Ok> taken = takeHeaders(flip == Flip::Header); !taken)
            return taken.error();
        Table table{{}, m_firstIndex.value_or(1)};
        for (const Tokens& line : m_lines) {
            for (const Tokens& part : logsOfLine(line)) {
                Result<Row> row = rowOf(part);
                if (!row)
                    return row.error();
                table.rows.push_back(std::move(*row));
            }
        }
        fillGaps(table.rows, flip == Flip::Gaps);
        takeFollowerNumbers(table.rows, flip == Flip::RowNumbers);
        if (flip == Flip::RowNumbers)
            takeRowNumbers(table.rows);
        const auto isState = [](const Token& fact) { return !fact.is(Name, Heading); };
        for (Row& row : table.rows) {
            if (row.entries.empty() && std::ranges::any_of(row.facts, isState) && flip != Flip::MissingLog)
                row.entries.push_back({Unknown, "?"});
        }
        return table;
    }

private:
    static bool isLabel(const Token& token) { return token.is(Name, Leader, Follower); }
    static bool isBlank(const Token& token) { return token.text.empty() || token.is(Comma); }
    static bool has(const Tokens& tokens, TokenKind kind)
    {
        return std::ranges::contains(tokens, kind, &Token::kind);
    }

    // A dash at the start of a line, or after a name, is punctuation if a log follows it in the same cell.
    static bool isPunctuation(const Token& dash, const Token& next)
    {
        return dash.is(Empty) && (dash.text == "-" || dash.text == "\u2013" || dash.text == "\u2014")
            && dash.cell == 0 && next.cell == 0 && next.is(Number, Pair, Unknown, Open, Name);
    }

    void splitLines(const Tokens& tokens)
    {
        m_lines.emplace_back();
        bool beginsLine = true;
        for (std::size_t i = 0; i < tokens.size(); ++i) {
            const Token& token = tokens[i];
            const bool mayBePunctuation = i + 1 < tokens.size() && (beginsLine || tokens[i - 1].is(Name));
            const bool labelFollows =
                i + 2 < tokens.size() && isLabel(tokens[i + 1]) && tokens[i + 2].is(Colon);
            beginsLine = token.text == "\n" || token.text == "\r";
            if (token.is(Rule))
                m_hasRuledHeader = m_lines.size() == 2
                    || (m_hasRuledHeader && m_lines.size() != 3); // A grid has a rule under each row.
            else if (token.is(Break) && !m_lines.back().empty()
                     && (beginsLine || !m_lines.back().back().is(Name)))
                m_lines.emplace_back();
            else if (!token.is(Break)
                     && !(mayBePunctuation
                          && (isPunctuation(token, tokens[i + 1]) || (token.text == "-" && labelFollows))))
                m_lines.back().push_back(token);
        }
        m_hasNames = has(tokens, Name);
        std::erase_if(m_lines, [this](const Tokens& line) {
            return line.empty() || (m_hasNames && std::ranges::all_of(line, isBlank));
        });
    }

    // One label above a log may be a title, or head a table, so it takes two.
    void joinLabelsAboveLogs()
    {
        std::vector<Tokens> joined;
        for (const Tokens& line : m_lines) {
            const bool isUnderLabel = !joined.empty() && joined.back().back().line < line.front().line
                && std::ranges::any_of(joined.back(), isLabel)
                && std::ranges::none_of(joined.back(), &Token::isEntry) && std::ranges::none_of(line, isLabel)
                && std::ranges::any_of(line, &Token::isEntry);
            if (!isUnderLabel)
                joined.emplace_back();
            joined.back().append_range(line);
        }
        if (joined.size() + 2 <= m_lines.size())
            m_lines = std::move(joined);
    }

    // ------------------------------------------------------------ nodes in columns

    // The first row and the first column both count 1, 2, 3 from a heading in the corner.
    [[nodiscard]] bool hasNumbersOnTwoSides() const
    {
        if (m_lines.size() < 3 || !m_lines[0][0].is(Index, Heading) || firstNonIndex(m_lines[0]) != nullptr
            || !has(m_lines[0], Number))
            return false;
        std::uint64_t next = 1;
        return std::ranges::all_of(std::span(m_lines).subspan(1), [&](const Tokens& line) {
            return line[0].text == std::to_string(next++) && standsUnder(line[0], m_lines[0][0], false);
        });
    }

    [[nodiscard]] bool hasNodesInColumns() const
    {
        const auto isWritten = [](const Token& token) { return token.isEntry() && !isBlank(token); };
        return m_lines.size() > 1 && std::ranges::none_of(m_lines[0], isWritten)
            && std::ranges::any_of(m_lines[1], isWritten) && std::ranges::none_of(m_lines[1], isLabel)
            && columnsOf(m_lines[0]).size() > (has(m_lines[0], Index) ? 0U : 1U);
    }

    // Each begins with its label. What stands before the first is left to the caller.
    static std::vector<Tokens> columnsOf(const Tokens& header)
    {
        std::vector<Tokens> columns;
        for (const Token& token : header) {
            const bool sharesCell =
                !columns.empty() && columns.back().front().cell == token.cell && token.cell > 0;
            if (isLabel(token) && token.group == 0 && !sharesCell)
                columns.emplace_back();
            if (!columns.empty() && !isBlank(token))
                columns.back().push_back(token);
        }
        return columns;
    }

    // The entries of a line with a gap need a separator between them, or must stand under their labels.
    static bool standsUnder(const Token& entry, const Token& label, bool hasCells)
    {
        return hasCells ? entry.cell == label.cell
                        : entry.column < label.column + label.text.size()
                && label.column < entry.column + entry.text.size();
    }

    Result<Ok> turnColumns()
    {
        std::vector<Tokens> columns = columnsOf(m_lines[0]);
        for (Tokens& line : m_lines)
            std::erase_if(line, isBlank);
        Tokens indexes(m_lines[0].begin(),
                       std::ranges::find(m_lines[0], columns[0][0].column, &Token::column));
        const bool hasCells =
            std::ranges::any_of(m_lines[1], [](const Token& token) { return token.cell > 0; });
        const bool hasIndexes = !indexes.empty() || m_lines[1].size() > columns.size()
            || (hasCells ? m_lines[1][0].cell < columns[0][0].cell
                         : m_lines[1].size() < columns.size() && m_lines[1][0].column < columns[0][0].column);
        for (std::span<const Token> line : std::span(m_lines).subspan(1)) {
            if (hasIndexes && !line.empty())
                indexes.push_back(std::exchange(line, line.subspan(1)).front());
            const bool isFull = line.size() == columns.size();
            for (Tokens& column : columns) {
                const bool hasEntry =
                    !line.empty() && (isFull || standsUnder(line.front(), column.front(), hasCells));
                column.push_back(hasEntry ? std::exchange(line, line.subspan(1)).front() : Token{Empty, {}});
            }
            if (!line.empty())
                return Error{
                    PositionTr::tr("“%1” is in no node's column; write “-” where a node has no entry")
                        .arg(ui::text::plain(line.front().text, 30))};
        }
        m_lines = std::move(columns);
        m_hasRuledHeader = false;
        return takeIndexes(indexes);
    }

    // ------------------------------------------------------------ headers

    // The first token that keeps a line from being a row of indexes.
    static const Token* firstNonIndex(const Tokens& line)
    {
        std::optional<std::uint64_t> next;
        for (const Token& token : line) {
            if (token.is(Number) && !token.hasTermPrefix() && token.value == next.value_or(token.value))
                next = token.value + 1;
            else if (!isBlank(token) && !token.is(Index, Open) && (next || !token.is(Heading, Colon)))
                return &token;
        }
        return nullptr;
    }

    Result<Ok> takeIndexes(const Tokens& line)
    {
        const Token* wrong = firstNonIndex(line);
        if (const auto first = std::ranges::find(line, Number, &Token::kind);
            wrong == nullptr && first != line.end()) {
            if (first->value == 0 || first->value != m_firstIndex.value_or(first->value))
                wrong = &*first;
            m_firstIndex = first->value;
        }
        if (wrong == nullptr)
            return Ok{};
        return Error{PositionTr::tr("“%1” does not fit among the indexes, which count 1, 2, 3 and so on")
                         .arg(ui::text::plain(wrong->text, 30))};
    }

    [[nodiscard]] bool beginsWithHeader(bool flipsHeader) const
    {
        if (m_lines.size() < 2 || firstNonIndex(m_lines[0]) != nullptr)
            return false;
        const auto numbers = std::ranges::count(m_lines[0], Number, &Token::kind);
        if (numbers == 0)
            return m_hasRuledHeader || has(m_lines[0], Heading);
        if (m_hasRuledHeader || m_hasNames || (isLabel(m_lines[1][0]) && isLabel(m_lines.back()[0])))
            return !flipsHeader;
        constexpr int shortestLikelyHeader = 3; // "1 2" is a common log.
        const bool isOwnLine = m_lines[1][0].column < m_lines[0].back().column;
        return flipsHeader && isOwnLine && numbers >= shortestLikelyHeader;
    }

    Result<Ok> takeHeaders(bool flipsHeader)
    {
        bool isHeader = beginsWithHeader(flipsHeader);
        for (Tokens& line : std::exchange(m_lines, {})) {
            const auto isHeading = [](const Token& token) { return token.is(Heading) || isBlank(token); };
            const auto first = std::ranges::find_if_not(line, isHeading);
            if (!std::exchange(isHeader, false) && (first == line.end() || !first->is(Index)))
                m_lines.push_back(std::move(line));
            else if (const Result<Ok> taken = takeIndexes(line); !taken)
                return taken.error();
            else if (m_indexRow.empty())
                std::ranges::copy_if(line, std::back_inserter(m_indexRow),
                                     [](const Token& token) { return token.is(Number); });
        }
        return Ok{};
    }

    // The entries with a blank for each index that they skip. None unless each is under an index of its own.
    [[nodiscard]] std::optional<Tokens> alignedWithIndexes(const Tokens& entries) const
    {
        Tokens aligned;
        for (const Token& entry : entries) {
            const auto isAbove = [&](const Token& index) {
                return entry.cell == 0 && index.cell == 0 && standsUnder(entry, index, false);
            };
            const auto place = std::ranges::find_if(m_indexRow, isAbove) - m_indexRow.begin();
            if (place == std::ssize(m_indexRow) || place < std::ssize(aligned))
                return std::nullopt;
            aligned.resize(static_cast<std::size_t>(place), {Empty, {}});
            aligned.push_back(entry);
        }
        return aligned;
    }

    void fillGaps(std::vector<Row>& rows, bool flips) const
    {
        const auto isAligned = [this](const Row& row) { return alignedWithIndexes(row.entries).has_value(); };
        const auto beginsAtFirstIndex = [this](const Row& row) {
            return !row.entries.empty() && !isBlank(alignedWithIndexes(row.entries)->front());
        };
        if ((std::ranges::all_of(rows, isAligned) && std::ranges::any_of(rows, beginsAtFirstIndex)) == flips)
            return;
        for (Row& row : rows)
            row.entries = alignedWithIndexes(row.entries).value_or(row.entries);
    }

    // ------------------------------------------------------------ rows

    // Commas separate logs where they cannot separate terms: between brackets, and in "1 1, 1 2" or "112, 11".
    static bool doCommasSeparateLogs(const Tokens& line)
    {
        const auto areTerms = [](const Token& one, const Token& next) {
            return one.is(Number) && next.is(Number);
        };
        const auto hasThreeDigits = [](const Token& token) { return token.is(Number) && token.value > 99; };
        return has(line, Open) || std::ranges::any_of(line, hasThreeDigits)
            || std::ranges::adjacent_find(line, areTerms) != line.end();
    }

    // A label begins the next log. So does a bracket or a comma, if all logs are on one line without labels.
    [[nodiscard]] std::vector<Tokens> logsOfLine(const Tokens& line) const
    {
        const bool isList =
            m_lines.size() == 1 && !m_hasNames && !m_firstIndex && !isLabel(line.front()) && !has(line, Pair);
        const bool splitsAtCommas = isList && doCommasSeparateLogs(line);
        const bool hasBrackets = has(line, Open);
        std::vector<Tokens> logs(1);
        for (std::size_t i = 0; i < line.size(); ++i) {
            const Token& token = line[i];
            const Tokens& log = logs.back();
            const bool hasEntries = std::ranges::any_of(log, &Token::isEntry);
            const bool hasColon = i + 1 < line.size() && line[i + 1].is(Colon);
            // Neither "S1, S2: 1" nor "S1: 1, t=3" has two logs.
            const auto name = std::ranges::find(log, Name, &Token::kind);
            const bool isNextLabel = token.is(Name) && name != log.end()
                ? name->stem() == token.stem() && (hasEntries || has(log, Colon))
                    && (hasColon || token.text.size() > 1)
                : hasEntries && isLabel(token) && hasColon;
            const bool isNextItem = hasEntries && splitsAtCommas && line[i - 1].is(Comma) && token.isEntry()
                && (hasBrackets ? token.group == 0 || token.group != log.back().group
                                : token.followsSpace || token.text.size() > 1);
            const bool isNextList =
                hasEntries && isList && token.is(Open) && (log.front().is(Open) || line[i - 1].is(Comma));
            if (isNextLabel || isNextItem || isNextList)
                logs.emplace_back();
            if (!token.is(Comma))
                logs.back().push_back(token);
        }
        std::erase_if(logs, [](const Tokens& log) { return log.empty(); });
        return logs;
    }

    static bool contradicts(const Token& one, const Token& other)
    {
        return one.kind == other.kind || (one.is(Leader, Follower) && other.is(Leader, Follower))
            || (one.is(Up, Down) && other.is(Up, Down));
    }

    // Facts stand before or after the entries, and a name stands before them.
    static Result<Row> rowOf(const Tokens& tokens)
    {
        Row row;
        const Token* after = nullptr; // the first fact after the entries
        for (const Token& token : tokens) {
            const auto isContradicted = [&](const Token& fact) { return contradicts(fact, token); };
            if (token.is(Term) && row.entries.empty() && row.find(Term) != nullptr)
                return refusalOfTerm(*row.find(Term));
            if (token.is(Open) || (after != nullptr && isBlank(token)))
                continue;
            if (token.isEntry() && after != nullptr)
                return Error{
                    PositionTr::tr(
                        "“%1” is between the entries “%2” and “%3”; write it before or after the log")
                        .arg(ui::text::plain(after->text, 30), ui::text::plain(row.entries.back().text, 30),
                             ui::text::plain(token.text, 30))};
            if (token.isEntry())
                row.entries.push_back(token);
            else if (token.is(Colon) && !row.entries.empty())
                return refusalOf(
                    {Word, (after != nullptr ? row.facts : row.entries).back().text + token.text});
            else if (token.is(Colon))
                row.hasColon = true;
            else if (token.is(Index) || (token.is(Name, Heading) && !row.entries.empty())
                     || std::ranges::any_of(row.facts, isContradicted))
                return refusalOf(token);
            else
                row.facts.push_back(token);
            if (!token.isEntry() && !row.entries.empty() && after == nullptr)
                after = &token;
        }
        if (const Token* term = row.find(Term);
            term && term->isInList && row.entries.empty() && !tokens.back().is(Colon))
            return refusalOfTerm(*term);
        if (row.entries.empty() && row.find(Name) == nullptr && tokens.front().is(Leader, Follower, Down))
            return Error{PositionTr::tr("“%1” has no log; write it in the same line, with “-” for an empty "
                                        "log and “?” for an unknown one")
                             .arg(tokens.front().text)};
        if (row.entries.empty() && row.find(Name) == nullptr)
            return refusalOf(tokens.front());
        return row;
    }

    static Error refusalOfTerm(const Token& term)
    {
        return {
            PositionTr::tr("“%1” can be an entry or the node's term; write the entries as numbers, and the "
                           "node's term after them, as in “1 1 2 term 3”")
                .arg(ui::text::plain(term.text, 30))};
    }

    // ------------------------------------------------------------ numbers in names

    static void takeFirstEntryAsName(Row& row, Tokens name)
    {
        name.push_back(row.entries.front());
        row.facts.push_back(merged(Name, name));
        row.entries.erase(row.entries.begin());
    }

    // Whether the first entries of these rows count 1, 2, 3.
    static bool areNumbered(const std::vector<Row*>& rows)
    {
        std::uint64_t next = 1;
        return std::ranges::all_of(rows, [&](const Row* row) {
            return row->find(Name) == nullptr && row->entries.front().text == std::to_string(next++)
                && row->entries.front().column == rows.front()->entries.front().column;
        });
    }

    static void takeFollowerNumbers(std::vector<Row>& rows, bool flips)
    {
        std::vector<Row*> followers;
        for (Row& row : rows) {
            if (row.find(Follower) != nullptr && row.find(Name) == nullptr && !row.hasColon
                && row.find(Follower)->line == row.entries.front().line
                && row.find(Follower)->column < row.entries.front().column)
                followers.push_back(&row);
        }
        if (!areNumbered(followers) || (followers.size() > 1) == flips)
            return;
        for (Row* row : followers)
            takeFirstEntryAsName(*row, {*row->find(Follower)});
    }

    static void takeRowNumbers(std::vector<Row>& rows)
    {
        constexpr std::size_t fewestNumberedRows = 3;
        std::vector<Row*> all;
        std::ranges::transform(rows, std::back_inserter(all), [](Row& row) { return &row; });
        if (rows.size() < fewestNumberedRows || !areNumbered(all))
            return;
        for (Row& row : rows)
            takeFirstEntryAsName(row, {});
    }

    std::vector<Tokens> m_lines;
    Tokens m_indexRow; // its numbers
    bool m_hasNames = false, m_hasRuledHeader = false;
    std::optional<std::uint64_t> m_firstIndex;
};

} // namespace

const Token* Row::find(TokenKind kind) const
{
    const auto found = std::ranges::find(facts, kind, &Token::kind);
    return found != facts.end() ? &*found : nullptr;
}

Result<Table> tableOf(const Tokens& meanings, Flip flip)
{
    return TableReader().read(meanings, flip);
}

} // namespace raft::position
