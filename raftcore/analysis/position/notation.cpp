// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/notation.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/position/tokens.h"
#include "raftcore/text/ascii.h"
#include "raftcore/trace/clusterstate.h"

#include <algorithm>
#include <charconv>
#include <set>
#include <span>

namespace raft::position {

namespace {

constexpr std::size_t maxTextBytes = 10'000; // many times the largest position, with labels and comments

struct WrittenLog {
    std::string label;
    Tokens cells;
    bool isDown = false;
    std::optional<std::uint64_t> term{};
    std::string vote{};
    std::string stray{};    // the first word that means nothing
    std::size_t groups = 0; // of cells in brackets
};

std::string joined(std::span<const Token> tokens)
{
    std::string text;
    for (const Token& token : tokens)
        text.append(text.empty() || token.text.empty() || token.kind == TokenKind::Colon ? "" : " ")
            .append(token.text);
    return text;
}

WrittenLog logOfRow(std::span<const Token> row)
{
    WrittenLog log;
    const auto colon = std::ranges::find(row, TokenKind::Colon, &Token::kind);
    const bool endsLabel =
        colon != row.end() && colon != row.begin() && !(colon - 1)->saysTerm() && !(colon - 1)->saysVote();
    const std::size_t length = endsLabel ? static_cast<std::size_t>(colon - row.begin())
        : row.front().isShortName() || row.front().isAnyOf({"leader"}) ? 1
                                                                       : 0;
    log.label = joined(row.first(length > 0 && row.front().isShortName() ? 1 : length));
    log.isDown = std::ranges::any_of(row, &Token::saysDown);
    const Token* keyword = nullptr;
    for (const Token& token : row.subspan(length)) {
        log.groups += token.kind == TokenKind::Open && keyword == nullptr ? 1U : 0U;
        if (token.kind == TokenKind::Colon && keyword == nullptr && !log.cells.empty() && log.stray.empty())
            log.stray = log.cells.back().text + token.text;
        if (token.kind == TokenKind::Colon || token.kind == TokenKind::Open || token.saysDown())
            continue;
        const Token* before = std::exchange(keyword, token.saysTerm() || token.saysVote() ? &token : nullptr);
        if (keyword != nullptr)
            continue;
        if (before != nullptr && before->saysVote())
            log.vote = token.kind == TokenKind::Word || token.kind == TokenKind::Number ? token.text : "";
        else if (before != nullptr && token.kind == TokenKind::Number)
            log.term = token.value();
        else if (token.kind != TokenKind::Word)
            log.cells.push_back(token);
        else if (log.stray.empty() && !token.isAnyOf({"leader"}))
            log.stray = token.text;
    }
    return log;
}

// A title, the rule under a table's header, or a row of indexes.
bool isHeader(const Tokens& row, const WrittenLog& log, bool hasLabeledLogs)
{
    const auto isIndex = [](const Token& token) {
        return token.isAnyOf({"index", "indexes", "indices", "idx"});
    };
    const auto doesNotCountUp = [](const Token& one, const Token& next) {
        return one.value() + 1 != next.value();
    };
    const auto isEmpty = [](const Token& token) { return token.kind == TokenKind::Empty; };
    const bool beginsWithDigit = row.front().text.find_first_of("0123456789") == 0;
    if (row.front().isShortName() || (beginsWithDigit && !log.stray.empty()))
        return false;
    return std::ranges::any_of(row, isIndex) || (!log.stray.empty() && row.front().kind == TokenKind::Word)
        || (log.cells.empty() && !log.label.empty())
        || (hasLabeledLogs && log.label.empty()
            && (std::ranges::adjacent_find(log.cells, doesNotCountUp) == log.cells.end()
                || std::ranges::all_of(log.cells, isEmpty)));
}

Error tooLarge(const Text& what)
{
    return {PositionTr::tr(
                "%1, but a position can have at most %2 nodes, %3 entries in a log, and terms up to %4")
                .arg(what, maxNodes, maxEntries, maxTerm)};
}

class PositionReader {
public:
    Result<Reading> read(std::string_view text)
    {
        if (text.size() > maxTextBytes)
            return tooLarge(
                PositionTr::tr("the text has more than %1 bytes").arg(Text::grouped(maxTextBytes)));
        collect(rowsOfText(text));
        if (m_logs.empty())
            return Error{
                PositionTr::tr("there are no logs; write the term of each entry, as in “1 1 2 / 1 1 / 1”")};
        if (m_logs.size() > maxNodes)
            return tooLarge(PositionTr::tr("there are %1 logs").arg(m_logs.size()));
        nameNodes();
        for (const WrittenLog& log : m_logs) {
            const Result<Node> node = nodeOf(log, nameOf(m_reading.position.size()));
            if (!node)
                return node.error();
            m_reading.position.push_back(*node);
        }
        if (hasMisreadLabels())
            return Error{PositionTr::tr("a label such as “S1:” is missing or repeated; write one log in each "
                                        "line, and only the term of each entry")};
        if (text.find('\n') < text.find_last_not_of(" \r\n"))
            noteCountingNumbers();
        if (!m_digits.empty())
            m_reading.notes.push_back(
                PositionTr::tr("“%1” was read as “%2”, one term for each digit. To mean one "
                               "entry, put its term in brackets.")
                    .arg(m_digits, toText(digitsOf(m_digits))));
        return m_reading;
    }

private:
    static Terms digitsOf(const std::string& number)
    {
        Terms terms;
        for (const char digit : number)
            terms.push_back(static_cast<std::uint64_t>(digit - '0'));
        return terms;
    }

    void collect(const std::vector<Tokens>& rows)
    {
        const bool hasLabeledLogs =
            std::ranges::any_of(rows, [](const Tokens& row) { return row.front().isShortName(); });
        for (const Tokens& row : rows) {
            if (hasLabeledLogs && row.front().text == "\t")
                continue;
            WrittenLog log = logOfRow(row);
            if (!m_logs.empty() || !isHeader(row, log, hasLabeledLogs))
                m_logs.push_back(std::move(log));
            else if (row.front().kind != TokenKind::Empty)
                m_reading.notes.push_back(
                    PositionTr::tr("“%1” was skipped as a heading. Indexes count from 1.")
                        .arg(ui::text::plain(joined(row), 40)));
        }
        m_hasSeparateTerms = std::ranges::any_of(m_logs, [](const WrittenLog& log) {
            return std::ranges::count(log.cells, TokenKind::Number, &Token::kind) > 1;
        });
    }

    // As in "T1 / T1 / T2" and "S1: 1/1 2/1", where parts of entries look like logs.
    [[nodiscard]] bool hasMisreadLabels() const
    {
        std::set<std::string> names;
        return std::ranges::any_of(m_logs, [&](const WrittenLog& log) {
            if (log.label.empty())
                return !names.empty();
            const bool isName = Token{TokenKind::Word, log.label}.isShortName() || log.label.size() == 1;
            return isName && !names.insert(log.label).second;
        });
    }

    // In a table without labels, a first row or column that counts up may be a heading.
    void noteCountingNumbers()
    {
        const Position& position = m_reading.position;
        const auto countsUp = [](const Terms& numbers) {
            std::uint64_t next = 1;
            return numbers.size() > 2
                && std::ranges::all_of(numbers, [&](std::uint64_t each) { return each == next++; });
        };
        Terms column;
        for (const Node& node : position)
            column.push_back(node.log && !node.log->empty() ? node.log->front() : hole);
        if (m_logs.front().label.empty()
            && (countsUp(column) || countsUp(position.front().log.value_or(Terms()))))
            m_reading.notes.push_back(
                PositionTr::tr("The first row or column counts 1, 2, 3, and was read as terms. If it numbers "
                               "the entries or the nodes, delete it."));
    }

    void nameNodes()
    {
        const auto label = [](const WrittenLog& log) { return toAsciiLower(log.label); };
        std::vector<WrittenLog> sorted = m_logs;
        std::ranges::sort(sorted, {}, label);
        bool areNames = true;
        for (std::size_t i = 0; i < sorted.size(); ++i)
            areNames = areNames && label(sorted[i]) == toAsciiLower(idOf(i).view());
        if (areNames)
            m_logs = sorted;
        TextList renamed;
        for (std::size_t i = 0; i < m_logs.size(); ++i) {
            m_reading.labels.push_back(m_logs[i].label);
            if (!m_logs[i].label.empty() && label(m_logs[i]) != toAsciiLower(idOf(i).view()))
                renamed.push_back(Text("%1 = %2").arg(nameOf(i), ui::text::plain(m_logs[i].label, 20)));
        }
        if (!renamed.empty())
            m_reading.notes.push_back(
                PositionTr::tr("The nodes are named in order: %1.").arg(Text::join(renamed, ", ")));
    }

    Result<Node> nodeOf(WrittenLog log, const Text& name)
    {
        if (!log.stray.empty())
            return Error{PositionTr::tr("“%1” in the log of %2 is not a term; write one log in each line, "
                                        "and only the term of each entry")
                             .arg(ui::text::plain(log.stray, 20), name)};
        if (log.groups > 1 && log.cells.size() > log.groups)
            return Error{PositionTr::tr("the log of %1 has several brackets; write one log in each line, and "
                                        "only the term of each entry")
                             .arg(name)};
        Node node{Terms(), log.isDown, log.term, log.vote.empty() ? std::nullopt : m_reading.find(log.vote)};
        if (!log.vote.empty() && !node.votedFor)
            return Error{PositionTr::tr("%1 has voted for “%2”, which is not one of the nodes")
                             .arg(name, ui::text::plain(log.vote, 20))};
        if (node.votedFor && !node.term)
            return Error{
                PositionTr::tr("%1 has a vote but no term; write both, as in “term 3 vote S2”").arg(name)};
        while (!log.cells.empty() && log.cells.back().kind == TokenKind::Empty)
            log.cells.pop_back();
        const Token* only = log.cells.size() == 1 ? &log.cells.front() : nullptr;
        if (only != nullptr && only->kind == TokenKind::Unknown) {
            node.log.reset();
        } else if (only != nullptr && only->text.size() > 1 && !only->isInBrackets
                   && only->text.find('0') == std::string::npos
                   && (!m_hasSeparateTerms || only->value() > maxTerm)) {
            node.log = digitsOf(only->text);
            m_digits = m_digits.empty() ? only->text : m_digits;
        } else {
            for (const Token& cell : log.cells) {
                if (cell.kind == TokenKind::Unknown && toAsciiLower(cell.text) != "null")
                    return Error{
                        PositionTr::tr("%1 has an unknown entry, but only a whole log can be unknown")
                            .arg(name)};
                if (cell.kind == TokenKind::Number && cell.value() == 0)
                    return Error{
                        PositionTr::tr(
                            "%1 has an entry from term 0, but terms begin at 1; write “-” for an empty log")
                            .arg(name)};
                node.log->push_back(cell.kind == TokenKind::Number ? cell.value() : hole);
            }
        }
        while (node.log && !node.log->empty() && node.log->back() == hole)
            node.log->pop_back();
        if (node.log && node.log->size() > maxEntries)
            return tooLarge(PositionTr::tr("%1 has %2 entries").arg(name, node.log->size()));
        if (highestTermOf({node}) > maxTerm)
            return tooLarge(PositionTr::tr("%1 has term %2").arg(name, highestTermOf({node})));
        return node;
    }

    std::vector<WrittenLog> m_logs;
    bool m_hasSeparateTerms = false;
    std::string m_digits; // the first number that was read digit by digit
    Reading m_reading;
};

} // namespace

std::optional<std::size_t> Reading::find(std::string_view nameOrLabel) const
{
    const std::string wanted = toAsciiLower(nameOrLabel);
    for (const bool byLabel : {true, false}) {
        for (std::size_t i = 0; i < labels.size() && !wanted.empty(); ++i) {
            if (toAsciiLower(byLabel ? labels[i] : idOf(i).toString()) == wanted)
                return i;
        }
    }
    return std::nullopt;
}

Result<Reading> readPosition(std::string_view text)
{
    return PositionReader().read(text);
}

std::string toText(const Terms& log)
{
    std::string text;
    for (const std::uint64_t term : log)
        text.append(text.empty() ? "" : " ").append(term == hole ? "_" : std::to_string(term));
    return log.empty() ? "-" : log.size() == 1 && text.size() > 1 ? '[' + text + ']' : text;
}

std::string toText(const Position& position)
{
    std::string text;
    for (const Node& node : position) {
        text.append(text.empty() ? "" : " / ").append(node.log ? toText(*node.log) : "?");
        if (node.term)
            text.append(" term ").append(std::to_string(*node.term));
        if (node.term && node.votedFor)
            text.append(" vote ").append(idOf(*node.votedFor).view());
        if (node.isDown)
            text.append(" down");
    }
    return text;
}

Result<std::string> textOfLogs(const trace::ClusterState& state)
{
    Position position;
    bool fits = true;
    for (const trace::NodeState& node : state.nodes) {
        if (!state.members()->isVoter(node.id))
            continue;
        fits = fits && node.log.baseIndex().isZero() && node.log.lastIndex().value() <= maxEntries;
        position.push_back({Terms(), !node.up});
        for (Index index(1); fits && index <= node.log.lastIndex(); index = index.next())
            position.back().log->push_back(node.log.at(index)->term.value());
    }
    if (fits && isWithinLimits(position))
        return toText(position);
    return Error{
        PositionTr::tr(
            "A position has no snapshots, and at most %1 nodes, %2 entries in a log, and terms up to %3.")
            .arg(maxNodes, maxEntries, maxTerm)};
}

std::vector<Example> examples()
{
    const Text figure8 = PositionTr::tr("Figure 8 (%1)");
    return {{PositionTr::tr("Figure 7"),
             "1 1 1 4 4 5 5 6 6 6 / 1 1 1 4 4 5 5 6 6 / 1 1 1 4 / 1 1 1 4 4 5 5 6 6 6 6 / "
             "1 1 1 4 4 5 5 6 6 6 7 7 / 1 1 1 4 4 4 4 / 1 1 1 2 2 2 3 3 3 3 3"},
            {figure8.arg("a"), "1 2 / 1 2 / 1 / 1 / 1"},
            {figure8.arg("b"), "1 2 down / 1 2 / 1 / 1 / 1 3"},
            {figure8.arg("c"), "1 2 4 / 1 2 / 1 2 / 1 / 1 3 down"},
            {figure8.arg("d"), "1 3 / 1 3 / 1 3 / 1 3 / 1 3"},
            {figure8.arg("e"), "1 2 4 / 1 2 4 / 1 2 4 / 1 / 1 3 down"}};
}

std::optional<std::string> textOfLink(std::string_view link)
{
    constexpr std::string_view mark = "#logs=";
    const std::size_t at = link.find(mark);
    if (at == std::string_view::npos)
        return std::nullopt;
    link = link.substr(at + mark.size());
    link = link.substr(0, link.find('&'));
    std::string text;
    for (std::size_t i = 0; i < link.size(); ++i) {
        const std::string_view hex = link.substr(i + 1, 2);
        unsigned byte = 0;
        const bool isEscape = link[i] == '%' && hex.size() == 2
            && std::from_chars(hex.data(), hex.data() + hex.size(), byte, 16).ptr == hex.data() + hex.size();
        text += isEscape ? static_cast<char>(byte) : link[i] == '+' ? ' ' : link[i];
        i += isEscape ? 2 : 0;
    }
    return text;
}

} // namespace raft::position
