// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/tokens.h"

#include "raftcore/analysis/position/position.h"
#include "raftcore/text/ascii.h"
#include "raftcore/text/utf8.h"

#include <algorithm>
#include <charconv>
#include <span>
#include <utility>

namespace raft::position {

namespace {

constexpr std::string_view termDigits = "0123456789";

bool isTermDigit(char character)
{
    return termDigits.find(character) != std::string_view::npos;
}

// A bar or a semicolon separates the cells of a table, or the logs of a single line.
bool separatesCells(char separator, std::string_view text)
{
    int lines = 0;
    for (std::size_t end = 0; !text.empty(); text.remove_prefix(std::min(end + 1, text.size()))) {
        end = std::min(text.find('\n'), text.size());
        lines += isTermDigit(text.front()) || text.find(separator) < end ? 1 : 0;
    }
    return lines > 1;
}

TokenKind kindOfCharacter(char32_t character)
{
    const auto isIn = [character](std::u32string_view characters) {
        return characters.find(character) != std::u32string_view::npos;
    };
    if (isIn(U"\n\r\v/|;\uFF1B\u2028"))
        return TokenKind::Break;
    if (character <= ' ' || isIn(U"\"'`*.\u00A0\u2009\u200B\u202F\u3000\uFEFF\u2022"))
        return TokenKind::Space;
    for (const auto& [characters, kind] : {std::pair(U"-_\u2013\u2014\u2212\u2205", TokenKind::Empty),
                                           {U"?\uFF1F", TokenKind::Unknown},
                                           {U":=\uFF1A", TokenKind::Colon},
                                           {U",\uFF0C\u3001", TokenKind::Comma},
                                           {U"[({<\uFF08\u27E8", TokenKind::Open},
                                           {U"])}>\uFF09\u27E9", TokenKind::Close}}) {
        if (isIn(characters))
            return kind;
    }
    return TokenKind::Word;
}

// Takes the "2." or "2)" or "(2)" with which an item of a numbered list begins, and returns its number.
std::string_view takeItemNumber(std::string_view& text)
{
    const std::size_t begin = text.starts_with('(') ? 1 : 0;
    const std::size_t end = std::min(text.find_first_not_of(termDigits, begin), text.size());
    const std::size_t next = text.find_first_not_of(" \t", end + 1);
    if (end == begin || next == std::string_view::npos || next == end + 1
        || (text[end] != '.' && text[end] != ')')
        || std::string_view("\n\r/|;(").find(text[next]) != std::string_view::npos)
        return {};
    return std::exchange(text, text.substr(next)).substr(begin, end - begin);
}

class Tokenizer {
public:
    explicit Tokenizer(std::string_view text)
        : m_text(text)
        , m_hasBarCells(separatesCells('|', text))
        , m_hasSemicolonCells(separatesCells(';', text))
    { }

    Tokens read()
    {
        while (!m_text.empty()) {
            const bool beginsRow = m_tokens.empty() || m_tokens.back().kind == TokenKind::Break;
            if (m_text.front() == '#') {
                m_text.remove_prefix(std::min(m_text.find('\n'), m_text.size()));
            } else if (const auto number = beginsRow ? takeItemNumber(m_text) : ""; !number.empty()) {
                m_tokens.push_back({TokenKind::Word, std::string(number)});
                m_tokens.push_back({TokenKind::Colon, ":"});
            } else {
                add(takeCharacter(m_text));
            }
        }
        for (Token& token : m_tokens) {
            if (std::ranges::all_of(token.text, isTermDigit))
                token.kind = TokenKind::Number;
            else if (token.isAnyOf({"null", "unknown"}))
                token.kind = TokenKind::Unknown;
            else if (token.isAnyOf({"empty", "none"}))
                token.kind = TokenKind::Empty;
        }
        return std::move(m_tokens);
    }

private:
    void add(char32_t character)
    {
        const bool endsCell = character == '\t' || character == ',' || (character == '|' && m_hasBarCells)
            || (character == ';' && m_hasSemicolonCells);
        TokenKind kind = endsCell && character != ',' ? TokenKind::Space : kindOfCharacter(character);
        if ((character == '.' || (character == '-' && m_followsEntry)) && m_isInWord && !m_text.empty()
            && isTermDigit(m_text.front()))
            kind = TokenKind::Word; // "1.2" and "1-2" are neither one term nor two.
        // A blank between two separators is a missing entry after an entry, or an empty log between slashes.
        if (character == m_previous
            && ((endsCell && m_followsEntry) || (character == '/' && m_tokens.size() > 1)))
            m_tokens.push_back({TokenKind::Empty, "-"});
        if (kind == TokenKind::Break && m_previous == '\t' && !m_tokens.empty()
            && m_tokens.back().kind == kind)
            m_tokens.push_back({TokenKind::Empty, "\t"}); // a blank row of a spreadsheet
        if (kind != TokenKind::Space && (kind != TokenKind::Word || !m_isInWord)) {
            m_tokens.push_back({kind, {}});
            if (kind != TokenKind::Comma)
                m_followsEntry = character >= '0' && character <= '9';
        }
        if (kind != TokenKind::Space)
            appendUtf8(m_tokens.back().text, character);
        m_isInWord = kind == TokenKind::Word;
        m_previous = character == ' ' ? m_previous : character;
    }

    std::string_view m_text;
    bool m_hasBarCells, m_hasSemicolonCells;
    Tokens m_tokens;
    char32_t m_previous = 0; // the last character that is no space
    bool m_isInWord = false, m_followsEntry = false;
};

// Keeps only the brackets around logs. "(a)" and "a)" become labels, and "[]" is an empty log.
Tokens withPlainBrackets(const Tokens& tokens)
{
    Tokens plain;
    bool isOpen = false;
    std::size_t opened = 0; // where the contents of the innermost bracket begin
    for (const Token& token : tokens) {
        if (token.kind == TokenKind::Open) {
            opened = plain.size();
        } else if (token.kind != TokenKind::Close) {
            plain.push_back(token);
            continue;
        } else if (!plain.empty() && plain.back().isShortName() && (!isOpen || opened + 1 == plain.size())) {
            plain.push_back({TokenKind::Colon, {}});
        } else if (isOpen) {
            if (opened == plain.size())
                plain.push_back({TokenKind::Empty, {}});
            const auto contents = std::span(plain).subspan(opened);
            for (Token& each : contents)
                each.isInBrackets = true;
            if (std::ranges::count(contents, TokenKind::Word, &Token::kind) == 0)
                plain.insert(plain.begin() + static_cast<std::ptrdiff_t>(opened), {TokenKind::Open, {}});
        }
        isOpen = token.kind == TokenKind::Open;
    }
    return plain;
}

// Several lines, or parts between slashes, have logs. Then neither brackets nor commas separate logs.
bool hasSeveralRows(const Tokens& tokens)
{
    int rows = 0;
    bool isCounted = false;
    for (const Token& token : tokens) {
        if (token.kind == TokenKind::Break)
            isCounted = false;
        else if (!std::exchange(isCounted, true) && (token.kind != TokenKind::Word || token.isShortName()))
            ++rows;
    }
    return rows > 1;
}

// Whether this token is a label that begins the next log in the same line. It must look like the row's own label.
bool beginsNextLog(const Tokens& row, const Token& token, bool hasColon)
{
    if (row.empty() || !token.isShortName() || (token.text.size() == 1 && !hasColon))
        return false;
    const bool isVote = row.back().saysVote()
        || (row.size() > 1 && row.back().kind == TokenKind::Colon && row[row.size() - 2].saysVote());
    if (row.front().isShortName())
        return !isVote && row.size() > 1 && row.front().stem() == token.stem();
    return !isVote && hasColon
        && (row.front().kind != TokenKind::Word
            || std::ranges::count(row, TokenKind::Colon, &Token::kind) > 0);
}

// One for each log or title.
std::vector<Tokens> rowsOf(const Tokens& tokens, bool splitsAtCommas)
{
    const bool isOneRow = !hasSeveralRows(tokens);
    std::vector<Tokens> rows(1);
    for (std::size_t i = 0; i < tokens.size(); ++i) {
        const Token& token = tokens[i];
        const Tokens& row = rows.back();
        const bool hasLabel = std::ranges::count(row, TokenKind::Colon, &Token::kind) > 0
            || (!row.empty() && row.front().isShortName());
        const bool isTitle = !hasLabel && !row.empty() && row.front().kind == TokenKind::Word;
        const bool isComma = token.kind == TokenKind::Comma;
        const bool separates =
            (token.kind == TokenKind::Open && !isTitle) || (isComma && splitsAtCommas && !token.isInBrackets);
        if (token.kind == TokenKind::Break || (separates && isOneRow && !hasLabel)
            || beginsNextLog(row, token, i + 1 < tokens.size() && tokens[i + 1].kind == TokenKind::Colon))
            rows.emplace_back();
        if (token.kind != TokenKind::Break && !isComma)
            rows.back().push_back(token);
    }
    std::erase_if(rows, [](const Tokens& row) { return row.empty(); });
    return rows;
}

// Commas separate logs where they cannot separate terms: between brackets, and in "1 1, 1 2" or "111, 112".
bool doCommasSeparateLogs(const Tokens& tokens)
{
    if (std::ranges::count(tokens, TokenKind::Open, &Token::kind) > 0)
        return true;
    const auto isNoTerm = [](const Token& token) {
        return token.kind == TokenKind::Number && token.value() > maxTerm;
    };
    const auto areTerms = [](const Token& one, const Token& next) {
        return one.kind == TokenKind::Number && next.kind == TokenKind::Number;
    };
    return rowsOf(tokens, false).size() == 1
        && (std::ranges::any_of(tokens, isNoTerm)
            || std::ranges::adjacent_find(tokens, areTerms) != tokens.end());
}

} // namespace

bool Token::isAnyOf(std::initializer_list<std::string_view> words) const
{
    return kind == Kind::Word && std::ranges::count(words, toAsciiLower(text)) > 0;
}

bool Token::isShortName() const
{
    return kind == Kind::Word && !isTermDigit(text.front()) && (text.size() == 1 || isTermDigit(text.back()));
}

std::string Token::stem() const
{
    return text.size() == 1 ? "" : toAsciiLower(text.substr(0, text.find_last_not_of(termDigits) + 1));
}

std::uint64_t Token::value() const
{
    auto number = std::numeric_limits<std::uint64_t>::max(); // It stays if there are too many digits.
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

std::vector<Tokens> rowsOfText(std::string_view text)
{
    const Tokens tokens = withPlainBrackets(Tokenizer(text).read());
    return rowsOf(tokens, doCommasSeparateLogs(tokens));
}

} // namespace raft::position
