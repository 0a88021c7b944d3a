// SPDX-License-Identifier: MIT
#include "raftcore/wire/link.h"

#include <algorithm>
#include <sstream>

namespace raft::wire {

namespace {

constexpr std::array<std::string_view, 3> diskStateNames{"unstated", "first", "replaced"};

bool readMark(std::istream& in, Mark& mark)
{
    return in >> mark.incarnation >> mark.start >> mark.count
        && std::max({mark.incarnation, mark.start, mark.count}) < Term::limit;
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

} // namespace raft::wire
