// SPDX-License-Identifier: MIT
#include "raftcore/wire/link.h"

#include <algorithm>
#include <span>
#include <sstream>

namespace raft::wire {

namespace {

constexpr std::array<std::string_view, 3> diskStateNames{"unstated", "first", "replaced"};

bool readMark(std::istream& in, Mark& mark)
{
    return in >> mark.incarnation >> mark.start >> mark.count
        && std::max({mark.incarnation, mark.start, mark.count}) < Term::limit;
}

std::string textOf(const LogPoint& point)
{
    return std::to_string(point.term.value()) + ' ' + std::to_string(point.index.value());
}

std::optional<std::vector<std::uint64_t>> numbersOf(std::string_view text)
{
    std::vector<std::uint64_t> numbers;
    std::istringstream in{std::string(text)};
    while (!in.eof()) {
        if (!(in >> numbers.emplace_back()) || numbers.back() >= Term::limit)
            return std::nullopt;
    }
    return numbers;
}

std::optional<std::vector<TermStart>> startsOf(std::span<const std::uint64_t> numbers)
{
    constexpr std::size_t startNumbers = 4;
    if (numbers.size() % startNumbers != 0)
        return std::nullopt;
    std::vector<TermStart> starts;
    for (; !numbers.empty(); numbers = numbers.subspan(startNumbers))
        starts.push_back({{Term(numbers[0]), Index(numbers[1])}, Term(numbers[2]), numbers[3]});
    return starts;
}

} // namespace

std::string_view toString(DiskState state)
{
    return diskStateNames[static_cast<std::size_t>(state)];
}

std::optional<DiskState> diskStateFromString(std::string_view text)
{
    const auto place = std::ranges::find(diskStateNames, text) - diskStateNames.begin();
    return place < std::ssize(diskStateNames) ? std::optional(static_cast<DiskState>(place)) : std::nullopt;
}

std::string toString(const std::vector<DiskRecord>& records)
{
    std::string text;
    for (const DiskRecord& record : records) {
        text.append(text.empty() ? "" : " ").append(record.node.view()).append(" ");
        text.append(record.disk).append(" ").append(toString(record.state));
    }
    return text;
}

std::optional<std::vector<DiskRecord>> diskRecordsFromString(std::string_view text)
{
    std::vector<DiskRecord> records;
    std::istringstream in{std::string(text)};
    for (std::string name; in >> name;) {
        std::string disk, word;
        in >> disk >> word;
        const auto node = NodeId::parse(name);
        const auto state = diskStateFromString(word);
        if (!node || !isName(disk) || !state)
            return std::nullopt;
        records.push_back({*node, std::move(disk), *state});
    }
    return records;
}

std::string toString(const std::vector<NodeId>& nodes)
{
    std::string names;
    for (const NodeId& node : nodes)
        names.append(names.empty() ? "" : " ").append(node.view());
    return names;
}

std::optional<std::vector<NodeId>> nodesFromString(std::string_view text)
{
    std::vector<NodeId> nodes;
    std::istringstream in{std::string(text)};
    for (std::string name; in >> name;) {
        const auto node = NodeId::parse(name);
        if (!node)
            return std::nullopt;
        nodes.push_back(*node);
    }
    return nodes;
}

std::string toString(const Mark& mark)
{
    return std::to_string(mark.incarnation) + ' ' + std::to_string(mark.start) + ' '
        + std::to_string(mark.count);
}

std::optional<Mark> markFromString(std::string_view text)
{
    std::istringstream in{std::string(text)};
    Mark mark;
    return readMark(in, mark) && in.eof() ? std::optional(mark) : std::nullopt;
}

std::string toString(const Sighting& sighting)
{
    std::string text = sighting.disk + ' ' + toString(sighting.mark);
    for (const std::string& disk : sighting.formerDisks)
        text.append(" ").append(disk);
    return text;
}

std::optional<Sighting> sightingFromString(std::string_view text)
{
    std::istringstream in{std::string(text)};
    Sighting sighting;
    if (!(in >> sighting.disk) || !isName(sighting.disk) || !readMark(in, sighting.mark))
        return std::nullopt;
    for (std::string disk; in >> disk;) {
        if (!isName(disk) || sighting.formerDisks.size() == Sighting::maxFormerDisks)
            return std::nullopt;
        sighting.formerDisks.push_back(disk);
    }
    return sighting;
}

std::string toString(const History& history)
{
    const Epoch& epoch = history.epoch;
    std::string text = std::to_string(epoch.number) + ' ' + std::to_string(epoch.name);
    for (const LogPoint& point : {epoch.forcedLog, history.last, history.committed})
        text.append(" ").append(textOf(point));
    return history.starts.empty() ? text : text + ' ' + toString(history.starts);
}

std::optional<History> historyFromString(std::string_view text)
{
    constexpr std::size_t headNumbers = 8;
    const std::vector<std::uint64_t> numbers = numbersOf(text).value_or(std::vector<std::uint64_t>());
    auto starts =
        numbers.size() < headNumbers ? std::nullopt : startsOf(std::span(numbers).subspan(headNumbers));
    if (!starts)
        return std::nullopt;
    const auto pointAt = [&](std::size_t k) { return LogPoint{Term(numbers[k]), Index(numbers[k + 1])}; };
    return History{{numbers[0], numbers[1], pointAt(2)}, pointAt(4), pointAt(6), std::move(*starts)};
}

std::string toString(const std::vector<TermStart>& starts)
{
    std::string text;
    for (const TermStart& start : starts) {
        text.append(text.empty() ? "" : " ").append(textOf(start.first));
        text.append(" ").append(std::to_string(start.before.value()));
        text.append(" ").append(std::to_string(start.tag));
    }
    return text;
}

std::optional<std::vector<TermStart>> termStartsFromString(std::string_view text)
{
    return numbersOf(text).and_then(startsOf);
}

std::string toString(const Verdict& verdict)
{
    return textOf(verdict.last) + (verdict.fits ? " fits" : " differs");
}

std::optional<Verdict> verdictFromString(std::string_view text)
{
    std::istringstream in{std::string(text)};
    std::uint64_t term = 0, index = 0;
    std::string word;
    if (!(in >> term >> index >> word) || !in.eof() || std::max(term, index) >= Term::limit
        || (word != "fits" && word != "differs"))
        return std::nullopt;
    return Verdict{{Term(term), Index(index)}, word == "fits"};
}

} // namespace raft::wire
