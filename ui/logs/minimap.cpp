// SPDX-License-Identifier: MIT
#include "ui/logs/minimap.h"

#include "ui/logs/logsgeometry.h"

#include <algorithm>
#include <cmath>

namespace ui::logs {

using namespace raft;
using namespace raft::trace;

namespace {

constexpr std::uint64_t leastCapacity = 16;

// The next step of a scale that grows by a quarter each time.
std::uint64_t capacityFor(Index last)
{
    std::uint64_t capacity = leastCapacity;
    while (capacity < last.value())
        capacity += capacity / 4;
    return capacity;
}

} // namespace

Index firstDifference(const Log& log, const Log& other)
{
    std::uint64_t low = std::max(log.firstIndex(), other.firstIndex()).value();
    const std::uint64_t end = std::min(log.lastIndex(), other.lastIndex()).value();
    const auto differs = [&](std::uint64_t index) { return log.termAt(Index(index)) != other.termAt(Index(index)); };
    if (low > end || !differs(end)) {
        const Index next = std::max(other.lastIndex().next(), log.firstIndex());
        return log.lastIndex() >= next ? next : Index();
    }
    // Log Matching: where two logs agree on a term, they agree on all before it.
    std::uint64_t high = end;
    while (low < high) {
        const std::uint64_t middle = low + (high - low) / 2;
        if (differs(middle))
            high = middle;
        else
            low = middle + 1;
    }
    return Index(high);
}

double Minimap::xOf(Index index) const
{
    return xOf(static_cast<double>(index.value()));
}

Index Minimap::indexAt(double x) const
{
    const double index = 1 + std::floor(x * static_cast<double>(m_capacity) / m_columns);
    return Index(static_cast<std::uint64_t>(std::clamp(index, 1.0, std::max(1.0, static_cast<double>(m_last.value())))));
}

std::size_t Minimap::columnOf(Index index) const
{
    return static_cast<std::size_t>((index.value() - 1) * static_cast<std::uint64_t>(m_columns) / m_capacity);
}

// The highest index whose column is not above this one.
Index Minimap::lastIn(std::size_t column) const
{
    const auto columns = static_cast<std::uint64_t>(m_columns);
    return Index(std::max<std::uint64_t>(1, ((column + 1) * m_capacity + columns - 1) / columns));
}

void Minimap::update(const ClusterState& state, int columns)
{
    m_last = lastIndexOf(state);
    const std::uint64_t capacity = capacityFor(m_last);
    const bool isSameScale = capacity == m_capacity && columns == m_columns;
    m_capacity = capacity;
    m_columns = std::max(1, columns);
    if (!isSameScale)
        m_lanes.clear();
    m_lanes.resize(state.nodes.size());
    const NodeState* compared = comparedWith(state);
    for (std::size_t i = 0; i < m_lanes.size(); ++i) {
        const NodeState& node = state.nodes[i];
        Lane& lane = m_lanes[i];
        if (lane.node != node.id)
            lane = {node.id, {}, 0, {}, {}, {}, {}};
        readTerms(lane, node.log);
        lane.last = node.log.lastIndex();
        lane.commit = node.commitIndex;
        lane.snapshotTo = node.log.baseIndex();
        lane.differsFrom = compared && compared != &node ? firstDifference(node.log, compared->log) : Index();
    }
}

// From the end back to the first column that is as it was: what is before it has not changed either (Log Matching), and is
// read only where a snapshot hid it.
void Minimap::readTerms(Lane& lane, const Log& log)
{
    if (log.isEmpty()) {
        lane.terms.clear();
        return;
    }
    const auto columns = static_cast<std::uint64_t>(m_columns);
    const auto end = static_cast<std::size_t>((log.lastIndex().value() * columns + m_capacity - 1) / m_capacity);
    const std::size_t first = columnOf(log.firstIndex());
    const std::size_t kept = std::min(lane.terms.size(), end);
    const std::size_t sure = kept == 0 ? 0 : kept - 1; // the last column was not full when it was read
    lane.terms.resize(end);
    bool isSame = false;
    for (std::size_t column = end; column-- > first;) {
        const Term term = log.at(std::clamp(lastIn(column), log.firstIndex(), log.lastIndex()))->term;
        ++m_read;
        if (!isSame && column < sure && column >= lane.readFrom && lane.terms[column] == term) {
            isSame = true;
            column = std::min(column, lane.readFrom);
            if (column <= first)
                break;
            continue;
        }
        lane.terms[column] = term;
    }
    lane.readFrom = isSame ? std::min(lane.readFrom, first) : first;
}

} // namespace ui::logs
