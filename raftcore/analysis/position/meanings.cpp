// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/meanings.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/position/position.h"
#include "raftcore/text/ascii.h"

#include <algorithm>

namespace raft::position {

namespace {

class MeaningReader {
    using enum Token::Kind;

public:
    MeaningReader(const Tokens& tokens, bool readsPairs)
        : m_all(tokens)
        , m_rest(tokens)
        , m_readsPairs(readsPairs)
    { }

    Result<Tokens> read()
    {
        while (!m_rest.empty()) {
            if (const Result<Ok> taken = takeNext(); !taken)
                return taken.error();
        }
        if (!m_open.empty())
            return Error{PositionTr::tr("the bracket “%1” is not closed").arg(m_open.back().text)};
        return std::move(m_read);
    }

private:
    [[nodiscard]] const Token& at(std::size_t ahead) const
    {
        return ahead < m_rest.size() ? m_rest[ahead] : m_end;
    }
    [[nodiscard]] const Token& last() const { return m_read.empty() ? m_end : m_read.back(); }
    void skip(std::size_t count) { m_rest = m_rest.subspan(count); }

    Ok take(TokenKind kind, std::size_t count = 1)
    {
        m_read.push_back(merged(kind, m_rest.first(count)));
        m_read.back().group = m_open.empty() ? 0 : m_open.back().group;
        m_read.back().isInList = !m_open.empty() && m_open.back().text == "[";
        skip(count);
        return {};
    }

    Result<Ok> takeNext()
    {
        // Go prints a list of entries as "[{1 100} {2 101}]", and each lab orders their fields in its own way.
        if (at(0).text == "{" && !m_open.empty() && at(1).is(Number) && at(2).is(Number))
            return Error{
                PositionTr::tr("“%1” does not say which number is the term; write only the terms, "
                               "as in “1 1 2”")
                    .arg(ui::text::plain(merged(Word, m_rest.first(at(3).is(Close) ? 4 : 3)).text, 30))};
        if (m_readsPairs && (takeBracketedPair() || takeJoinedPair()))
            return Ok{};
        if (at(0).is(Open, Close))
            return takeBracket();
        if (at(0).is(Word))
            return takeWord();
        if (at(0).is(Number) && last().is(Break) && at(1).is(Colon))
            return take(Name);
        if (at(0).is(Break) && !m_open.empty() && (last().is(Comma, Open) || at(1).is(Close))) {
            skip(1); // A list in brackets goes on in the next line.
            return Ok{};
        }
        return take(at(0).kind);
    }

    Result<Ok> takeBracket()
    {
        if (at(0).is(Close) && m_open.empty())
            return last().is(Name) ? Result<Ok>(take(Colon)) : refusalOf(at(0)); // as in "a) 1 1"
        if (at(0).is(Close)) {
            m_open.pop_back();
            skip(1);
        } else if (const std::size_t length = nameLength(1); length > 0 && at(1 + length).is(Close)) {
            skip(1);
            take(Name, length);
            take(Colon);
        } else {
            m_open.push_back(at(0));
            const auto next = std::ranges::find_if(m_rest.subspan(1),
                                                   [](const Token& each) { return each.is(Open, Close); });
            const bool holdsLists = next != m_rest.end() && next->is(Open);
            m_open.back().group = holdsLists ? 0 : ++m_groups;
            const bool isEmpty = at(1).is(Close);
            if (at(1).is(Word, Open))
                skip(1);
            else
                take(Open);
            if (isEmpty)
                m_read.push_back({Empty, "[]"});
        }
        return Ok{};
    }

    // ------------------------------------------------------------ pairs

    void takePair(std::size_t count, const Token& first, const Token& second,
                  std::optional<bool> isTermFirst = {})
    {
        if (first.hasTermPrefix() != second.hasTermPrefix())
            isTermFirst = first.hasTermPrefix();
        const std::pair termFirst(first.value, second.value);
        const std::pair indexFirst(second.value, first.value);
        take(Pair, count);
        m_read.back().ways = {isTermFirst.value_or(true) ? termFirst : indexFirst,
                              isTermFirst.value_or(false) ? termFirst : indexFirst};
    }

    // "(1, 2)", "[1:2]" or "{index: 1, term: 2}"
    bool takeBracketedPair()
    {
        Tokens parts;
        std::size_t end = 1;
        for (; at(0).is(Open)
             && (at(end).is(Number, Comma, Colon) || at(end).isAnyOf({"index", "idx", "term"}));
             ++end) {
            if (at(end).is(Number, Word))
                parts.push_back(at(end));
        }
        const auto has = [&](std::initializer_list<TokenKind> kinds) {
            return at(end).is(Close) && std::ranges::equal(parts, kinds, {}, &Token::kind);
        };
        if (!parts.empty() && !parts[0].command.empty()) // "[1:add, 2:mov]" has two entries.
            return false;
        if (has({Number, Number}))
            takePair(end + 1, parts[0], parts[1]);
        else if (has({Word, Number, Word, Number})
                 && parts[0].isAnyOf({"term"}) != parts[2].isAnyOf({"term"}))
            takePair(end + 1, parts[1], parts[3], parts[0].isAnyOf({"term"}));
        else
            return false;
        return true;
    }

    // "1,2", "1:2", "1/2", "1.2", "1-2" or "1@2"
    bool takeJoinedPair()
    {
        const auto joins = [this](std::size_t ahead) {
            return (at(ahead).is(Comma, Colon) || at(ahead).text == "/") && at(ahead + 1).is(Number)
                && !at(ahead).followsSpace && !at(ahead + 1).followsSpace;
        };
        if (at(0).is(Number) && at(0).command.empty() && joins(1)
            && (!joins(3) || at(3).text != at(1).text)) {
            takePair(3, at(0), at(2));
            return true;
        }
        std::string word = at(0).text;
        const std::size_t joint = word.find_first_of(".-@");
        if (!at(0).is(Word) || joint == std::string::npos)
            return false;
        const Tokens parts = tokensOf(word.replace(joint, 1, " "));
        const bool isPair = parts.size() == 2 && parts[0].is(Number) && parts[1].is(Number);
        if (isPair)
            takePair(1, parts[0], parts[1]);
        return isPair;
    }

    // ------------------------------------------------------------ words

    // "commitIndex: 2" must not pass for a node with a log.
    static bool isVariable(const Token& word)
    {
        const std::string lower = toAsciiLower(word.text);
        const auto parts = {"index", "idx",  "term", "comm",  "appl", "next", "match",
                            "prev",  "last", "lead", "voted", "cmd",  "value"};
        return std::ranges::any_of(parts, [&](const char* part) { return lower.contains(part); });
    }

    // "S1-S3", "a-c" or "followers" must not pass for one node.
    static bool namesSeveralNodes(const Token& word)
    {
        constexpr std::string_view digits = "0123456789";
        const std::string& text = word.text;
        const std::size_t afterNumber = text.find_first_not_of(digits, text.find_first_of(digits));
        const bool isRangeOfLetters =
            text.size() == 3 && text[1] == '-' && text.find_first_of(digits) == std::string::npos;
        return (text.find_first_of(digits) > 0
                && text.find_first_of(digits, afterNumber) != std::string::npos)
            || isRangeOfLetters || word.isAnyOf({"followers", "others", "rest", "all", "both"});
    }

    // How many tokens make a name such as "S1", "a" or "Node 2"; 0 if there is none.
    [[nodiscard]] std::size_t nameLength(std::size_t ahead) const
    {
        const auto isShortName = [](const Token& word) {
            return word.is(Word) && word.stem() && !isVariable(word) && !word.isAnyOf({"l"});
        };
        const Token& next = at(ahead + 1);
        const bool takesNumber = at(ahead).isAnyOf({"node", "server", "peer", "replica"})
            || (at(ahead).isAnyOf({"follower", "log"}) && at(ahead + 2).is(Colon)
                && at(ahead + 3).followsSpace);
        if (takesNumber && next.cell == at(ahead).cell && (next.is(Number) || isShortName(next)))
            return 2;
        return isShortName(at(ahead)) ? 1 : 0;
    }

    // How many tokens make the keyword, with a colon after it; 0 if it is not there.
    [[nodiscard]] std::size_t keywordLength(std::initializer_list<std::string_view> spellings) const
    {
        const bool hasTwoWords = at(1).is(Word) && at(1).cell == at(0).cell
            && Token{Word, at(0).text + at(1).text}.isAnyOf(spellings);
        const std::size_t length = hasTwoWords ? 2 : at(0).isAnyOf(spellings) ? 1 : 0;
        return length > 0 && at(length).is(Colon) ? length + 1 : length;
    }

    Result<Ok> takeNumber(TokenKind kind, std::size_t length)
    {
        if (kind == NextIndex && at(length).is(Open))
            return Error{
                PositionTr::tr(
                    "“%1” takes one number; write each follower's after its log, as in “1 1 nextIndex 3”")
                    .arg(merged(Word, m_rest.first(length)).text)};
        if (!at(length).is(Number))
            return refusalOf(merged(Word, m_rest.first(at(length).is(Word) ? length + 1 : length)));
        // "term 1 1 2" can be a row of terms, and "nextIndex 4 4" a list. "for term 8 1 1 4" is neither.
        if ((kind == NextIndex || at(0).isAnyOf({"term"})) && at(length + 1).is(Number)
            && at(length + 1).cell == at(length).cell)
            return Error{
                PositionTr::tr(
                    "“%1” is followed by another number; write it after the log, as in “1 1 2 term 3”")
                    .arg(merged(Word, m_rest.first(length + 1)).text)};
        return take(kind, length + 1);
    }

    Result<Ok> takeVote(std::size_t length)
    {
        const Token& named = at(length);
        const auto isSameWord = [&](const Token& other) {
            return toAsciiLower(other.text) == toAsciiLower(named.text);
        };
        const std::size_t parts = nameLength(length);
        const bool isName = parts > 0 || named.is(Number) || named.isAnyOf({"self", "itself"})
            || (named.is(Word) && std::ranges::count_if(m_all, isSameWord) > 1);
        if (!isName)
            return Error{
                PositionTr::tr("“%1” names no node; write a vote as in “term 3 vote S2”, or leave it out")
                    .arg(ui::text::plain(
                        merged(Word, m_rest.first(named.is(Break) ? length : length + 1)).text, 40))};
        const Token candidate = merged(Name, m_rest.subspan(length, std::max<std::size_t>(parts, 1)));
        take(Vote, length + std::max<std::size_t>(parts, 1));
        m_read.back().candidate = candidate.text;
        return Ok{};
    }

    Result<Ok> takeWord()
    {
        if (last().is(Break, Comma, Open) && namesSeveralNodes(at(0)))
            return Error{PositionTr::tr("“%1” is not the name of one node; give each node a line of its own")
                             .arg(ui::text::plain(at(0).text, 30))};
        if (const std::size_t length = nameLength(0))
            return take(Name, length);
        if (const std::size_t length = keywordLength({"index", "indexes", "indices", "idx", "logindex"})) {
            m_isUnderIndexes = true;
            return take(Index, length);
        }
        if (const std::size_t length =
                keywordLength({"term", "currentterm", "interm", "forterm", "ofterm", "atterm"}))
            return m_isUnderIndexes && last().is(Break) && at(0).isAnyOf({"term"}) ? take(Heading, length)
                                                                                   : takeNumber(Term, length);
        if (const std::size_t length = keywordLength({"nextindex", "next"}))
            return takeNumber(NextIndex, length);
        if (const std::size_t length = keywordLength({"vote", "voted", "votefor", "votedfor"}))
            return takeVote(length);
        if (const std::optional<TokenKind> state = at(0).state())
            return take(*state);
        if (at(0).isAnyOf({"node", "nodes", "server", "servers", "log", "logs", "terms", "entries"}))
            return take(Heading);
        const bool hasFacts = at(1).is(Open) && at(2).is(Word) && nameLength(2) == 0
            && at(2).text.find_first_of("0123456789") != 0; // "[1.1 1.2]" is a log.
        if (last().is(Break, Comma, Open) && (at(1).is(Colon) || hasFacts) && !isVariable(at(0)))
            return take(Name);
        return refusalOf(merged(
            Word,
            m_rest.first(at(1).is(Word) && at(0).isAnyOf({"current", "in", "for", "of", "at"}) ? 2 : 1)));
    }

    const Token m_end{Break, {}};
    std::span<const Token> m_all, m_rest;
    bool m_readsPairs;
    bool m_isUnderIndexes = false; // A row that begins with "term" is then a log.
    Tokens m_read, m_open;
    std::size_t m_groups = 0;
};

} // namespace

Result<Tokens> withMeanings(const Tokens& tokens, bool readsPairs)
{
    return MeaningReader(tokens, readsPairs).read();
}

} // namespace raft::position
