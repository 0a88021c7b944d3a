// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/tokens.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/position/commands.h"
#include "raftcore/analysis/position/position.h"
#include "raftcore/text/ascii.h"
#include "raftcore/text/utf8.h"

#include <algorithm>
#include <charconv>
#include <utility>

namespace raft::position {

using namespace std::string_view_literals;

namespace {

constexpr std::string_view termDigits = "0123456789";
constexpr std::string_view letters = "abcdefghijklmnopqrstuvwxyz";

bool beginsWithDigit(std::string_view text)
{
    return !text.empty() && termDigits.contains(text.front());
}

// A bar or a semicolon separates the cells of a table, or the logs of a single line.
bool separatesCells(char separator, std::string_view text)
{
    int lines = text.starts_with(separator) ? 1 : 0;
    for (std::size_t end = 0; !text.empty(); text.remove_prefix(std::min(end + 1, text.size()))) {
        end = std::min(text.find('\n'), text.size());
        lines += beginsWithDigit(text) || (text.front() != '#' && text.find(separator) < end) ? 1 : 0;
    }
    return lines > 1;
}

// "|---|:-:|", "=====" and the like.
bool isRuleOfTable(std::string_view line)
{
    const auto has = [line](std::string_view part) { return line.contains(part); };
    const bool isLong =
        has("---") || has("===") || has("|-|") || has("|--") || has("| --") || has(":-") || has("\u2500");
    while (isLong && !line.empty()) {
        const char32_t character = takeCharacter(line);
        const bool drawsBoxes = character >= U'\u2500' && character <= U'\u257F';
        if (!drawsBoxes && !U"-=+|: \t"sv.contains(character))
            return false;
    }
    return isLong;
}

TokenKind kindOfCharacter(char32_t character)
{
    for (const auto& [characters, kind] : {std::pair(U"\n\r\v/|;\u2028"sv, TokenKind::Break),
                                           {U"-_\u2013\u2014\u2212\u2205", TokenKind::Empty},
                                           {U"?", TokenKind::Unknown},
                                           {U":=", TokenKind::Colon},
                                           {U",", TokenKind::Comma},
                                           {U"[({<\u27E8", TokenKind::Open},
                                           {U"])}>\u27E9", TokenKind::Close}}) {
        if (characters.contains(character))
            return kind;
    }
    if (character <= ' ' || U"\"`\u201C\u201D\uFEFF\u2022"sv.contains(character))
        return TokenKind::Space;
    return TokenKind::Word;
}

// Takes the "2." or "2)" or "(2)" with which an item of a numbered list begins, and returns its number.
std::string_view takeItemNumber(std::string_view& text)
{
    const std::size_t begin = text.starts_with('(') ? 1 : 0;
    const std::size_t end = std::min(text.find_first_not_of(termDigits, begin), text.size());
    const std::size_t next = text.find_first_not_of(" \t", end + 1);
    if (end == begin || next == std::string_view::npos || next == end + 1
        || (text[end] != '.' && text[end] != ')') || std::string_view("\n\r/|;(").contains(text[next]))
        return {};
    return std::exchange(text, text.substr(next)).substr(begin, end - begin);
}

void classifyWord(Token& token)
{
    const std::string_view number = std::string_view(token.text).substr(token.hasTermPrefix() ? 1 : 0);
    if (number.find_first_not_of(termDigits) == std::string_view::npos) {
        token.kind = TokenKind::Number;
        token.value = std::numeric_limits<std::uint64_t>::max(); // It stays if there are too many digits.
        std::from_chars(number.data(), number.data() + number.size(), token.value);
    } else if (token.isAnyOf({"null", "unknown"})) {
        token.kind = TokenKind::Unknown;
    } else if (token.isAnyOf({"empty", "none"})) {
        token.kind = TokenKind::Empty;
    }
}

bool isAboutNode(std::string_view words)
{
    const Token first{TokenKind::Word, std::string(words.substr(0, words.find_first_of(" :=")))};
    return first.state()
        || first.isAnyOf({"vote", "voted", "votefor", "votedfor", "nextindex", "currentterm"});
}

class Tokenizer {
public:
    Tokenizer(std::string_view text, Commands commands)
        : m_text(text)
        , m_commands(commands)
        , m_hasBarCells(separatesCells('|', text))
        , m_hasSemicolonCells(separatesCells(';', text))
    { }

    Tokens read()
    {
        while (!m_text.empty()) {
            if (m_commands != Commands::None && takeCommand())
                continue;
            if (std::size_t length = punctuationLength(); length > 0)
                for (m_text.remove_prefix(length); length > 0; --length)
                    add(' ');
            else if (m_text.front() == '#')
                m_text.remove_prefix(restOfLine().size());
            else if (m_text.starts_with("**")) // Markdown's bold type
                m_text.remove_prefix(2);
            else if (!beginsRow() || !takeLineMark())
                add(takeCharacter(m_text));
        }
        for (Token& token : m_tokens) {
            if (token.is(TokenKind::Word))
                classifyWord(token);
        }
        return std::move(m_tokens);
    }

private:
    [[nodiscard]] std::string_view restOfLine() const
    {
        return m_text.substr(0, m_text.find_first_of("\n\r"));
    }
    [[nodiscard]] bool beginsRow() const { return m_tokens.empty() || m_tokens.back().is(TokenKind::Break); }

    // The sign in "Server #1", and what points to a word, as in "<- leader" and "// leader".
    [[nodiscard]] std::size_t punctuationLength() const
    {
        const auto isPlainWord = [](std::string_view word) {
            return !word.empty() && toAsciiLower(word).find_first_not_of(letters) == std::string::npos;
        };
        if (beginsRow())
            return 0;
        if (m_text.front() == '#')
            return beginsWithDigit(m_text.substr(1)) && isPlainWord(m_tokens.back().text) ? 1 : 0;
        for (const std::string_view pointer : {"<--", "<-", "\u2190", "//"}) {
            if (!m_text.starts_with(pointer))
                continue;
            std::string_view word = restOfLine().substr(pointer.size());
            word.remove_prefix(std::min(word.find_first_not_of(' '), word.size()));
            return isPlainWord(word.substr(0, word.find_first_of(" ,"))) ? pointer.size() : 0;
        }
        return 0;
    }

    // The command goes into the token of its term. An entry's own brackets go with it, or they would begin a log.
    bool takeCommand()
    {
        Token term = m_isInWord ? m_tokens.back() : Token{TokenKind::Break, {}};
        if (term.is(TokenKind::Word))
            classifyWord(term);
        const bool isOfNode = m_tokens.size() > 1 && !m_isInBrackets // as in "Node 1 (leader)"
            && m_tokens[m_tokens.size() - 2].isAnyOf({"node", "server", "peer", "replica", "term"});
        if (!term.is(TokenKind::Number) || isOfNode)
            return false;
        const auto isBracket = [](const Token& token) { return token.is(TokenKind::Open); };
        const auto open = m_isInBrackets
            ? std::find_if(m_tokens.rbegin(), m_tokens.rend(), isBracket).base() - 1
            : m_tokens.end() - 1;
        const Tokens inside(open + 1, m_tokens.end());
        const bool isFirst =
            m_isInBrackets && std::ranges::all_of(inside, [](const Token& token) {
                return token.command.empty()
                    && (!token.is(TokenKind::Word) || beginsWithDigit(token.text) || token.hasTermPrefix());
            });
        const WrittenCommand command =
            commandAfterTerm(m_text, m_isInBrackets ? std::string_view(open->text) : "", isFirst,
                             m_commands == Commands::AnyWord);
        if (command.length == 0 || (command.isApart && isAboutNode(command.text)))
            return false;
        m_tokens.back().command = command.text;
        std::string_view rest = m_text.substr(command.length);
        rest.remove_prefix(std::min(rest.find_first_not_of(' '), rest.size()));
        const bool isAlone =
            inside.size() == 1 || (!inside.empty() && inside.front().isAnyOf({"term"}) && inside.size() <= 3);
        const bool hasOwnBrackets =
            isAlone && !rest.empty() && kindOfCharacter(takeCharacter(rest)) == TokenKind::Close;
        if (hasOwnBrackets) {
            open->kind = TokenKind::Word;
            open->text = term.text;
            open->command = command.text;
            m_tokens.erase(open + 1, m_tokens.end());
            m_isInBrackets = false;
        }
        for (const std::size_t left = hasOwnBrackets ? rest.size() : m_text.size() - command.length;
             m_text.size() > left; ++m_next.column)
            takeCharacter(m_text);
        m_isInWord = m_isInQuotes = false;
        return true;
    }

    // A table's rule, or the bullet or number of a list. A dash is no bullet yet, because it may be an empty log.
    bool takeLineMark()
    {
        if (m_next.column == 0 && isRuleOfTable(restOfLine())) {
            push(TokenKind::Rule, restOfLine());
            m_text.remove_prefix(restOfLine().size());
        } else if (m_text.starts_with("* ") || m_text.starts_with("+ ")) {
            m_text.remove_prefix(1);
        } else if (const std::string_view number = takeItemNumber(m_text); !number.empty()) {
            push(TokenKind::Name, number);
            push(TokenKind::Colon, ":");
        } else {
            return false;
        }
        return true;
    }

    void push(TokenKind kind, std::string_view text)
    {
        Token& token = m_tokens.emplace_back(m_next);
        token.kind = kind;
        token.text = text;
        m_next.followsSpace = false;
        m_next.separator = 0;
    }

    // Some marks belong to a word: "1.2", "-1", "2'" and "..." are no terms, and "next_index" is one word.
    TokenKind kindInContext(char32_t character)
    {
        std::string_view rest = m_text;
        const bool wordFollows = !rest.empty() && kindOfCharacter(takeCharacter(rest)) == TokenKind::Word;
        if (U"-_"sv.contains(character) && wordFollows)
            return TokenKind::Word;
        if (character == '.' && m_isInWord && !wordFollows && m_previous != '.')
            return TokenKind::Space;
        if (character == '\'' && (m_isInQuotes || !m_isInWord)) {
            m_isInQuotes = !m_isInQuotes;
            return TokenKind::Space;
        }
        return kindOfCharacter(character);
    }

    // Two separators in a row leave out an entry, or a log. Tabs also serve to indent, so they count only after an entry.
    [[nodiscard]] bool endsBlank(char32_t character, bool endsCell) const
    {
        if (m_previous == '\t' && beginsRow())
            return U"\n\r"sv.contains(character) && !m_tokens.empty(); // a blank row of a spreadsheet
        if (character != m_previous)
            return false;
        if (character == '\t')
            return m_tokens.back().is(TokenKind::Empty) || beginsWithDigit(m_tokens.back().text)
                || m_tokens.back().hasTermPrefix();
        return endsCell || (character == '/' && m_tokens.size() > 1);
    }

    void add(char32_t character)
    {
        const bool isBorder = U"\t\u2502"sv.contains(character) || (character == '|' && m_hasBarCells)
            || (character == ';' && m_hasSemicolonCells);
        const TokenKind kind = isBorder ? TokenKind::Space : kindInContext(character);
        const bool endsCell = isBorder || kind == TokenKind::Comma;
        if (endsBlank(character, endsCell))
            push(TokenKind::Empty, {});
        if (kind != TokenKind::Space && (kind != TokenKind::Word || !m_isInWord))
            push(kind, {});
        if (kind != TokenKind::Space)
            appendUtf8(m_tokens.back().text, character);
        m_next.followsSpace = kind == TokenKind::Space;
        m_next.column += character == U'\uFEFF' ? 0U : 1U;
        m_isInBrackets = kind == TokenKind::Open || (m_isInBrackets && kind != TokenKind::Close);
        m_next.cell += isBorder || (endsCell && !m_isInBrackets) ? 1U : 0U;
        if (endsCell && character != '\t')
            m_next.separator = character;
        if (U"\n\r"sv.contains(character))
            m_next.line = std::exchange(m_next, {}).line + 1;
        m_isInWord = kind == TokenKind::Word;
        m_previous = character == ' ' ? m_previous : character;
    }

    std::string_view m_text;
    Commands m_commands;
    bool m_hasBarCells, m_hasSemicolonCells;
    Tokens m_tokens;
    Token m_next;            // the place of the next token
    char32_t m_previous = 0; // the last character that is no space
    bool m_isInWord = false, m_isInQuotes = false, m_isInBrackets = false;
};

} // namespace

bool Token::isAnyOf(std::initializer_list<std::string_view> words) const
{
    std::string word = toAsciiLower(text);
    std::erase_if(word, [](char each) { return each == '-' || each == '_'; });
    return kind == Kind::Word && std::ranges::contains(words, word);
}

bool Token::hasTermPrefix() const
{
    return toAsciiLower(text).starts_with('t') && beginsWithDigit(std::string_view(text).substr(1));
}

std::optional<TokenKind> Token::state() const
{
    if (isAnyOf({"leader", "l"}))
        return Kind::Leader;
    if (isAnyOf({"follower"}))
        return Kind::Follower;
    if (isAnyOf({"down", "crashed", "dead", "failed", "offline", "stopped"}))
        return Kind::Down;
    return isAnyOf({"up", "alive", "running", "online"}) ? std::optional(Kind::Up) : std::nullopt;
}

std::optional<std::string> Token::stem() const
{
    const std::string name = toAsciiLower(text);
    const std::string first = name.substr(0, name.find_first_of(" -_0123456789"));
    if (first.empty() || first.find_first_not_of(letters) != std::string::npos)
        return kind == Kind::Name && beginsWithDigit(name) ? std::optional<std::string>("1") : std::nullopt;
    if (name.size() == 1)
        return "";
    const bool isNumbered = first != name
        && (name[first.size()] == ' '
            || name.find_first_not_of("-_0123456789", first.size()) == std::string::npos);
    return isNumbered ? std::optional(first) : std::nullopt;
}

Tokens tokensOf(std::string_view text, Commands commands)
{
    return Tokenizer(text, commands).read();
}

Token merged(TokenKind kind, std::span<const Token> parts)
{
    Token token = parts.front();
    token.kind = kind;
    token.value = parts.back().value;
    for (const Token& part : parts.subspan(1)) {
        token.text.append(part.followsSpace ? " " : "").append(part.text);
        token.command += part.command;
    }
    return token;
}

Error refusalOf(const Token& token)
{
    return {PositionTr::tr("“%1” is not a term, and has no other meaning here; write a node as in “S1: 1 1 2 "
                           "term 3 leader”, and put # before a title or a remark")
                .arg(ui::text::plain(token.text, 30))};
}

} // namespace raft::position
