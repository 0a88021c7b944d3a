// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/position.h"

#include <algorithm>

namespace raft::position {

bool isWithinLimits(const Position& position)
{
    const auto isShort = [](const Node& node) { return !node.log || node.log->size() <= maxEntries; };
    return !position.empty() && position.size() <= maxNodes && std::ranges::all_of(position, isShort)
        && highestTermOf(position) <= maxTerm;
}

std::uint64_t highestTermOf(const Position& position)
{
    std::uint64_t highest = 0;
    for (const Node& node : position) {
        highest = std::max(highest, node.term.value_or(0));
        if (node.log && !node.log->empty())
            highest = std::max(highest, std::ranges::max(*node.log));
    }
    return highest;
}

Text namesOf(const Nodes& nodes)
{
    TextList names;
    for (const std::size_t node : nodes)
        names.push_back(nameOf(node));
    return Text::list(names);
}

} // namespace raft::position
