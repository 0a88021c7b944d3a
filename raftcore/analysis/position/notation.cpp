// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/notation.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/position/meanings.h"
#include "raftcore/analysis/position/pasted.h"
#include "raftcore/analysis/position/rowreader.h"
#include "raftcore/text/ascii.h"
#include "raftcore/trace/clusterstate.h"

#include <algorithm>
#include <charconv>

namespace raft::position {

namespace {

constexpr std::size_t maxTextBytes = 10'000; // many times the largest position, with labels and comments

Result<Reading> readWith(const Result<Tokens>& meanings, Flip flip)
{
    Result<Table> table = meanings ? tableOf(*meanings, flip) : meanings.error();
    return table ? readRows(std::move(*table), flip) : table.error();
}

void offerReading(Reading& reading, const Result<Reading>& other)
{
    if (!other || other->position == reading.position)
        return;
    reading.notes.push_back(PositionTr::tr("This was read as “%1”. It can also mean “%2”.")
                                .arg(toText(reading.position), toText(other->position)));
    reading.offers.push_back({PositionTr::tr("Use the other reading"), other->position});
}

// "(1,2)" is a log of two entries, or one entry with its index. If both readings work, the pairs come first where they
// are in a list, or make several logs. If neither works, the refusal is about pairs unless other numbers are among them.
Result<Reading> readWithOrWithoutPairs(const Result<Tokens>& plain, const Result<Tokens>& paired,
                                       bool hasListOfPairs)
{
    Result<Reading> asLogs = readWith(plain, Flip::None);
    if (!paired)
        return asLogs ? asLogs : paired.error();
    const auto firstPair = std::ranges::find(*paired, TokenKind::Pair, &Token::kind);
    if (firstPair == paired->end())
        return asLogs;
    Result<Reading> asPairs = readWith(paired, Flip::None);
    const bool hasOnlyPairs = !std::ranges::contains(*paired, TokenKind::Number, &Token::kind);
    if (!asLogs)
        return asPairs || hasOnlyPairs ? asPairs : asLogs;
    if (!asPairs) {
        if (hasOnlyPairs && !firstPair->text.starts_with('['))
            asLogs->notes.push_back(
                PositionTr::tr(
                    "“%1” was read as two entries. If it is a last index and its term, write the whole log.")
                    .arg(ui::text::plain(firstPair->text, 30)));
        return asLogs;
    }
    const auto hasSeveralEntries = [](const Node& node) { return node.log && node.log->size() > 1; };
    const bool prefersPairs = hasListOfPairs
        || (asPairs->position.size() > 1 && std::ranges::any_of(asPairs->position, hasSeveralEntries));
    Result<Reading>& preferred = prefersPairs ? asPairs : asLogs;
    offerReading(*preferred, prefersPairs ? asLogs : asPairs);
    return preferred;
}

// A question often shows only a leader and one follower, but the answers depend on the size of the cluster.
void offerUnknownNodes(Reading& reading)
{
    constexpr std::size_t usualNodes = 3;
    if (reading.position.size() >= usualNodes)
        return;
    reading.notes.push_back(
        reading.position.size() == 1
            ? PositionTr::tr(
                  "A cluster of one node is assumed. If it has more, add “/ ?” for each unknown log.")
            : PositionTr::tr(
                  "A cluster of two nodes is assumed. If it has more, add “/ ?” for each unknown log."));
    for (const std::size_t size : {usualNodes, usualNodes + 2}) {
        reading.offers.push_back({PositionTr::tr("Make it %1 nodes").arg(size), reading.position});
        reading.offers.back().position.resize(size, {std::nullopt});
    }
}

Result<Reading> readTokens(const Tokens& tokens, bool hasListOfPairs)
{
    const Result<Tokens> plain = withMeanings(tokens, false);
    Result<Reading> reading = readWithOrWithoutPairs(plain, withMeanings(tokens, true), hasListOfPairs);
    if (!reading)
        return reading;
    for (const Flip flip : {Flip::Gaps, Flip::MissingLog, Flip::Header, Flip::Digits, Flip::RowNumbers}) {
        if (reading->offers.empty())
            offerReading(*reading, readWith(plain, flip));
    }
    offerUnknownNodes(*reading);
    return reading;
}

bool hasCommand(const Token& token)
{
    return !token.command.empty();
}

bool hasTwoCommandsInLine(Tokens tokens)
{
    std::erase_if(tokens,
                  [](const Token& token) { return !hasCommand(token) && !token.is(TokenKind::Break); });
    return std::ranges::adjacent_find(tokens, std::logical_and(), hasCommand) != tokens.end();
}

// "10:42", "9:05:30" or "10:42 PM"
bool isTimeOfDay(std::string_view line)
{
    std::string shape = toAsciiLower(line);
    if (shape.ends_with("am") || shape.ends_with("pm"))
        shape.resize(shape.find_last_not_of(" amp") + 1);
    std::ranges::replace_if(shape, [](char c) { return c >= '0' && c <= '9'; }, '0');
    return (shape == "0:00" || shape == "00:00" || shape == "0:00:00" || shape == "00:00:00")
        && line[line.find(':') + 1] < '6';
}

// A chat copies such a line with each message, but it could also be a node's name and its log.
Result<Ok> refuseTimesOfDay(std::string_view text)
{
    while (!text.empty()) {
        text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
        std::string_view line = text.substr(0, text.find_first_of("\r\n"));
        text.remove_prefix(line.size());
        line = line.substr(0, line.find_last_not_of(" \t") + 1);
        if (isTimeOfDay(line))
            return Error{
                PositionTr::tr(
                    "“%1” looks like a time of day; put # before it, or write a node as in “S1: 1 1 2”")
                    .arg(ui::text::plain(line, 20))};
    }
    return Ok{};
}

} // namespace

std::optional<std::size_t> Reading::find(std::string_view nameOrLabel) const
{
    const std::string wanted = toAsciiLower(plainTextOf(nameOrLabel));
    for (const bool byLabel : {true, false}) {
        for (std::size_t i = 0; i < labels.size() && !wanted.empty(); ++i) {
            if (toAsciiLower(byLabel ? labels[i] : idOf(i).toString()) == wanted)
                return i;
        }
    }
    return std::nullopt;
}

Result<Reading> readPosition(std::string_view pasted)
{
    if (pasted.size() > maxTextBytes)
        return tooLarge(PositionTr::tr("the text has more than %1 bytes").arg(Text::grouped(maxTextBytes)));
    const std::string text = plainTextOf(pasted);
    if (const Result<Ok> checked = refuseTimesOfDay(text); !checked)
        return checked.error();
    const bool hasListOfPairs = text.contains("[(");
    Result<Reading> reading = readTokens(tokensOf(text), hasListOfPairs);
    if (reading)
        return reading;
    const Tokens marked = tokensOf(text, Commands::Marked);
    const auto commands = std::ranges::count_if(marked, hasCommand);
    Result<Reading> withCommands = commands > 0 ? readTokens(marked, hasListOfPairs) : reading;
    if (withCommands)
        return withCommands;
    // A single word after a term is more likely a stray one than the only command. So is one word after each log.
    if (const Tokens any = tokensOf(text, Commands::AnyWord);
        std::ranges::count_if(any, hasCommand) > commands && hasTwoCommandsInLine(any))
        return readTokens(any, hasListOfPairs);
    return commands > 1 ? withCommands : reading;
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
        if (node.isLeader)
            text.append(" leader");
        if (node.nextIndex)
            text.append(" nextIndex ").append(std::to_string(*node.nextIndex));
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
            "A position has no snapshots, and at most %1 nodes, %2 entries in a log, and %3 different terms.")
            .arg(maxNodes, maxEntries, maxDifferentTerms)};
}

std::vector<Example> examples()
{
    const Text figure8 = PositionTr::tr("Figure 8 (%1)");
    return {{PositionTr::tr("Figure 7"),
             "1 1 1 4 4 5 5 6 6 6 term 8 leader / 1 1 1 4 4 5 5 6 6 / 1 1 1 4 / 1 1 1 4 4 5 5 6 6 6 6 / "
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
