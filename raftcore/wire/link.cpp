// SPDX-License-Identifier: MIT
#include "raftcore/wire/link.h"

#include <algorithm>
#include <sstream>

namespace raft::wire {

namespace {

constexpr std::array<std::string_view, 3> diskStateNames{"unstated", "first", "replaced"};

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

} // namespace raft::wire
