// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/rowreader.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/position/commands.h"
#include "raftcore/text/ascii.h"

#include <algorithm>
#include <map>
#include <utility>

namespace raft::position {

namespace {

class RowReader {
    using enum Token::Kind;

public:
    explicit RowReader(Table table) : m_rows(std::move(table.rows)), m_firstIndex(table.firstIndex) { }

    Result<Reading> read(bool flipsDigits)
    {
        if (m_rows.empty())
            return Error{
                PositionTr::tr("there are no logs; write the term of each entry, as in “1 1 2 / 1 1 / 1”")};
        m_flipsDigits = flipsDigits;
        for (const auto stage :
             {&RowReader::checkNames, &RowReader::nameNodes, &RowReader::readPairs,
              &RowReader::compareCommands, &RowReader::readLogs, &RowReader::addEarlierEntries,
              &RowReader::readFacts, &RowReader::checkLimits}) {
            if (const Result<Ok> done = (this->*stage)(); !done)
                return done.error();
        }
        return m_reading;
    }

private:
    static Error problem(const Text& words, const Token& token)
    {
        return {words.arg(ui::text::plain(token.text, 30))};
    }

    // ------------------------------------------------------------ names

    static std::string labelOf(const Row& row)
    {
        if (const Token* name = row.find(Name))
            return name->text;
        const bool hasRole = !row.facts.empty() && row.facts.front().is(Leader, Follower)
            && (row.hasColon || row.facts.front().column <= row.entries.front().column);
        return hasRole ? row.facts.front().text : "";
    }

    // A refusal comes without the note that tells how the nodes were renamed.
    [[nodiscard]] Text nameAsWritten(std::size_t node) const
    {
        const std::string& label = m_reading.labels[node];
        return label.empty() ? nameOf(node) : ui::text::plain(label, 20);
    }

    // Any word can be a name, so only the other rows show whether it is a title or a remark.
    [[nodiscard]] bool fitsAmongNames(const Row& row, const Row& other) const
    {
        const Token& name = *row.find(Name);
        const bool isPlainlyLabel = row.hasColon && !row.entries.empty();
        if (labelOf(other).empty()) // In Figure 7, the first log has no letter.
            return &other == &m_rows.front() && row.hasColon && name.stem() == "";
        const Token* otherName = other.find(Name);
        if (otherName == nullptr)
            return !row.entries.empty();
        return name.stem() == otherName->stem() ? name.stem() || isPlainlyLabel
                                                : isPlainlyLabel && name.stem();
    }

    Result<Ok> checkNames()
    {
        std::set<std::string> names;
        const Token* oddest = nullptr;
        std::ptrdiff_t mostMisfits = 0;
        for (const Row& row : m_rows) {
            const Token* name = row.find(Name);
            if (name == nullptr)
                continue;
            if (!names.insert(toAsciiLower(name->text)).second)
                return problem(PositionTr::tr("“%1” appears twice; write all about one node in one line"),
                               *name);
            const auto misfits =
                std::ranges::count_if(m_rows, [&](const Row& other) { return !fitsAmongNames(row, other); });
            if (misfits > mostMisfits) {
                mostMisfits = misfits;
                oddest = name;
            }
        }
        if (oddest == nullptr)
            return Ok{};
        const auto isUnnamed = [](const Row& row) { return labelOf(row).empty(); };
        if (names.size() > 1 && std::ranges::count_if(m_rows, isUnnamed) == 1)
            return problem(PositionTr::tr("“%1” has no name, but the other logs have one; write each log in "
                                          "one line, after its name"),
                           merged(Word, std::ranges::find_if(m_rows, isUnnamed)->entries));
        return problem(
            PositionTr::tr("“%1” looks like a name, but the other logs are not named like that; name all "
                           "logs alike or none, and put # before a title or a remark"),
            *oddest);
    }

    Result<Ok> nameNodes()
    {
        if (m_rows.size() > maxNodes)
            return tooLarge(PositionTr::tr("there are %1 logs").arg(m_rows.size()));
        const auto label = [](const Row& row) { return toAsciiLower(labelOf(row)); };
        std::vector<Row> sorted = m_rows;
        std::ranges::sort(sorted, {}, label);
        bool areNames = true;
        for (std::size_t i = 0; i < sorted.size(); ++i)
            areNames = areNames && label(sorted[i]) == toAsciiLower(idOf(i).view());
        if (areNames)
            m_rows = sorted;
        TextList renamed;
        for (std::size_t i = 0; i < m_rows.size(); ++i) {
            const std::string& written = m_reading.labels.emplace_back(labelOf(m_rows[i]));
            if (!written.empty() && label(m_rows[i]) != toAsciiLower(idOf(i).view()))
                renamed.push_back(Text("%1 = %2").arg(nameOf(i), ui::text::plain(written, 20)));
        }
        if (!renamed.empty())
            m_reading.notes.push_back(
                PositionTr::tr("The nodes are named in order: %1.").arg(Text::join(renamed, ", ")));
        return Ok{};
    }

    // ------------------------------------------------------------ entries

    // The numbers that count up in every log are the indexes. If both do, they are equal.
    Result<Ok> readPairs()
    {
        std::vector<std::pair<Token*, std::uint64_t>> entries; // with their indexes
        for (Row& row : m_rows) {
            for (std::size_t i = 0; i < row.entries.size(); ++i) {
                if (row.entries[i].is(Number, Pair))
                    entries.emplace_back(&row.entries[i], m_firstIndex + i);
            }
        }
        if (std::ranges::none_of(entries, [](const auto& entry) { return entry.first->is(TokenKind::Pair); }))
            return Ok{};
        if (const Token& first = *entries.front().first;
            first.is(Pair) && (first.ways[0].first == 0 || first.ways[0].second == 0))
            return problem(PositionTr::tr("“%1” has a 0, but indexes and terms begin at 1; leave out a "
                                          "placeholder entry, or count the indexes from 1"),
                           first);
        const auto firstMisfit = [&](std::size_t way) {
            return std::ranges::find_if(entries, [way](const auto& entry) {
                return !entry.first->is(TokenKind::Pair) || entry.first->ways[way].second != entry.second;
            });
        };
        const std::size_t way = firstMisfit(0) >= firstMisfit(1) ? 0 : 1;
        if (const auto misfit = firstMisfit(way); misfit != entries.end())
            return Error{PositionTr::tr("“%1” should be a pair of a term and the index %2")
                             .arg(ui::text::plain(misfit->first->text, 30), misfit->second)};
        for (const auto& [entry, index] : entries)
            entry->value = entry->ways[way].first;
        return Ok{};
    }

    // A number that is set apart, like the last of "1 1 2 (3)" or of "1 1 2, 3", may mean anything.
    static const Token* oddEntryOf(const Row& row)
    {
        std::vector<const Token*> numbers;
        for (const Token& entry : row.entries) {
            if (entry.is(Number))
                numbers.push_back(&entry);
        }
        const auto jointBefore = [&](std::size_t i) {
            return std::pair(numbers[i]->separator, numbers[i]->group == numbers[i - 1]->group);
        };
        const auto formOf = [&](std::size_t i) {
            return std::pair(numbers[i]->hasTermPrefix(), numbers[i]->group == 0);
        };
        for (std::size_t i = 1; i < numbers.size(); ++i) {
            if (formOf(i) != formOf(0) || jointBefore(i) != jointBefore(1))
                return i == 1 && numbers.size() > 2 && formOf(2) == formOf(1) ? numbers[0] : numbers[i];
        }
        return nullptr;
    }

    [[nodiscard]] bool readsDigits() const
    {
        bool hasSeparateTerms = false;
        bool hasThreeDigits = false;
        for (const Row& row : m_rows) {
            hasSeparateTerms = hasSeparateTerms || row.entries.size() > 1;
            for (const Token& entry : row.entries) {
                const bool isPlain = row.entries.size() == 1 && entry.group == 0 && entry.command.empty()
                    && entry.text.find_first_not_of("123456789") == std::string::npos;
                if (entry.value > 9 && !isPlain)
                    return false;
                hasThreeDigits = hasThreeDigits || entry.value > 99;
            }
        }
        return (hasThreeDigits || !hasSeparateTerms) != m_flipsDigits;
    }

    static Result<Terms> termsOf(const Row& row, const Text& name, bool readsDigits)
    {
        if (const Token* odd = oddEntryOf(row))
            return Error{PositionTr::tr("“%1” is written unlike the other entries of %2; write one log in "
                                        "each line, and a node's term as “term 3”")
                             .arg(ui::text::plain(odd->text, 30), name)};
        Terms terms;
        for (const Token& entry : row.entries) {
            if (entry.is(Unknown) && toAsciiLower(entry.text) != "null")
                return Error{
                    PositionTr::tr("%1 has an unknown entry, but only a whole log can be unknown").arg(name)};
            if (entry.is(Number, Pair) && entry.value == 0)
                return Error{PositionTr::tr("%1 has an entry from term 0, but terms begin at 1; leave out a "
                                            "placeholder entry, and write “-” for an empty log")
                                 .arg(name)};
            if (readsDigits && entry.value > 9)
                std::ranges::transform(entry.text, std::back_inserter(terms),
                                       [](char digit) { return static_cast<std::uint64_t>(digit - '0'); });
            else
                terms.push_back(entry.value);
        }
        while (!terms.empty() && terms.back() == hole)
            terms.pop_back();
        return terms;
    }

    Result<Ok> readLogs()
    {
        for (Row& row : m_rows) {
            while (!row.entries.empty() && row.entries.back().is(Empty))
                row.entries.pop_back();
        }
        const bool isByDigit = readsDigits();
        for (const Row& row : m_rows) {
            const Result<Terms> terms = termsOf(row, nameAsWritten(m_reading.position.size()), isByDigit);
            const bool isUnknown = row.entries.size() == 1 && row.entries.front().is(Unknown);
            if (!terms && !isUnknown)
                return terms.error();
            m_reading.position.push_back({isUnknown ? std::nullopt : std::optional(*terms)});
        }
        return Ok{};
    }

    // A position has only terms. So commands are left out, unless they decide the first question already.
    Result<Ok> compareCommands()
    {
        std::map<std::pair<std::uint64_t, std::uint64_t>, std::pair<std::size_t, const Token*>>
            firsts; // by index and term
        const Token *with = nullptr, *without = nullptr;
        for (std::size_t node = 0; node < m_rows.size(); ++node) {
            for (const Token& fact : m_rows[node].facts) {
                if (!fact.command.empty()) // as in "nextIndex 3 banana"
                    return refusalOf({Word, fact.command});
            }
            for (std::uint64_t index = m_firstIndex - 1; const Token& entry : m_rows[node].entries) {
                ++index;
                const Token*& example = entry.command.empty() ? without : with;
                example = example == nullptr && entry.is(Number, Pair) ? &entry : example;
                if (entry.command.empty())
                    continue;
                const auto& [owner, first] =
                    firsts.try_emplace({index, entry.value}, node, &entry).first->second;
                if (normalizedCommand(first->command) != normalizedCommand(entry.command))
                    return Error{
                        PositionTr::tr(
                            "these logs cannot occur: at index %1, %2 has “%3” and %4 has “%5”, both from "
                            "term %6, but a leader creates only one entry for each index (§5.3)")
                            .arg(index, nameAsWritten(owner), ui::text::plain(first->command, 30),
                                 nameAsWritten(node), ui::text::plain(entry.command, 30), entry.value)};
            }
        }
        if (with != nullptr && without != nullptr)
            return Error{PositionTr::tr("“%1” was read as a command, but the entry “%2” has none; give every "
                                        "entry a command, or none")
                             .arg(ui::text::plain(with->command, 30), ui::text::plain(without->text, 30))};
        if (with != nullptr)
            m_reading.notes.push_back(PositionTr::tr("Commands such as “%1” are left out. The number before "
                                                     "each is its term, unless an index is given too.")
                                          .arg(ui::text::plain(with->command, 30)));
        return Ok{};
    }

    // Logs that share an entry also share all entries before it (§5.3).
    Result<Ok> addEarlierEntries()
    {
        if (m_firstIndex == 1)
            return Ok{};
        std::set<std::uint64_t> firstTerms;
        for (const Node& node : m_reading.position) {
            if (node.log)
                firstTerms.insert(node.log->empty() ? hole : node.log->front());
        }
        if (m_firstIndex > maxEntries || firstTerms.size() != 1 || firstTerms.contains(hole))
            return Error{PositionTr::tr("the indexes begin at “%1”, and the earlier entries are unknown; "
                                        "count the indexes from 1")
                             .arg(m_firstIndex)};
        for (Node& node : m_reading.position) {
            if (node.log)
                node.log->insert(node.log->begin(), static_cast<std::size_t>(m_firstIndex - 1),
                                 *firstTerms.begin());
        }
        m_reading.notes.push_back(
            PositionTr::tr("The entries before index %1 are assumed to be from term %2.")
                .arg(m_firstIndex, *firstTerms.begin()));
        return Ok{};
    }

    // ------------------------------------------------------------ facts

    Result<Ok> readFacts()
    {
        for (std::size_t i = 0; i < m_rows.size(); ++i) {
            const Row& row = m_rows[i];
            Node& node = m_reading.position[i];
            if (row.find(Leader) != nullptr && leaderOf(m_reading.position))
                return problem(PositionTr::tr("“%1” appears twice, but a position can have only one leader"),
                               *row.find(Leader));
            node.isLeader = row.find(Leader) != nullptr;
            node.isDown = row.find(Down) != nullptr;
            if (const Token* term = row.find(Term))
                node.term = term->value;
            if (const Token* next = row.find(NextIndex))
                node.nextIndex = next->value;
            const Token* vote = row.find(Vote);
            if (vote == nullptr)
                continue;
            node.votedFor = Token{Word, vote->candidate}.isAnyOf({"self", "itself"})
                ? i
                : m_reading.find(vote->candidate);
            if (!node.votedFor)
                return Error{PositionTr::tr("%1 has voted for “%2”, which is not the name of a node")
                                 .arg(nameAsWritten(i), ui::text::plain(vote->candidate, 20))};
            if (!node.term)
                return Error{PositionTr::tr("%1 has a vote but no term; write both, as in “term 3 vote S2”")
                                 .arg(nameAsWritten(i))};
        }
        return Ok{};
    }

    Result<Ok> checkLimits()
    {
        const Position& position = m_reading.position;
        for (std::size_t i = 0; i < position.size(); ++i) {
            const Node& node = position[i];
            if (node.log && node.log->size() > maxEntries)
                return tooLarge(PositionTr::tr("%1 has %2 entries").arg(nameAsWritten(i), node.log->size()));
            if (highestTermOf({node}) > maxTerm)
                return Error{
                    PositionTr::tr("%1 has a term above %2").arg(nameAsWritten(i), Text::grouped(maxTerm))};
            if (node.nextIndex && maxNextIndex(position) == 0)
                return problem(
                    PositionTr::tr("“%1” needs a leader whose log is known; write “leader” after that log"),
                    *m_rows[i].find(NextIndex));
            if (node.nextIndex == 0U || node.nextIndex > maxNextIndex(position))
                return Error{
                    PositionTr::tr("“%1” is not between 1 and %2, the index after the leader's last entry")
                        .arg(ui::text::plain(m_rows[i].find(NextIndex)->text, 30), maxNextIndex(position))};
        }
        if (!isWithinLimits(position))
            return tooLarge(
                PositionTr::tr("there are %1 different terms").arg(differentTermsOf(position).size()));
        return Ok{};
    }

    std::vector<Row> m_rows;
    std::uint64_t m_firstIndex;
    bool m_flipsDigits = false;
    Reading m_reading;
};

} // namespace

Result<Reading> readRows(Table table, Flip flip)
{
    return RowReader(std::move(table)).read(flip == Flip::Digits);
}

Error tooLarge(const Text& what)
{
    return {PositionTr::tr(
                "%1, but a position can have at most %2 nodes, %3 entries in a log, and %4 different terms")
                .arg(what, maxNodes, maxEntries, maxDifferentTerms)};
}

} // namespace raft::position
