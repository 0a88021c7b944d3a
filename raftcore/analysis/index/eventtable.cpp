// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/eventtable.h"

namespace raft::index {

void EventTable::add(Time time, std::uint32_t id)
{
    m_ids.push_back(id);
    m_totals.resize(m_classes.size());
    ++m_totals[id];
    if (m_instants.empty() || m_instants.back() != time) {
        m_instants.push_back(time);
        m_firsts.push_back(static_cast<std::uint32_t>(size()));
    }
    if (size() % blockSize != 0)
        return;
    for (const std::uint32_t total : m_totals)
        m_counts.push_back(total);
    m_countsEnd.push_back(m_counts.size());
}

std::uint32_t EventTable::countInBlocks(std::uint32_t id, std::uint64_t blocks) const
{
    if (blocks == 0)
        return 0;
    const std::size_t at = (blocks > 1 ? m_countsEnd[blocks - 2] : 0) + id;
    return at < m_countsEnd[blocks - 1] ? m_counts[at] : 0; // the class may be newer than the block
}

Time EventTable::timeOf(std::uint64_t n) const
{
    const auto begun = std::upper_bound(m_firsts.begin(), m_firsts.end(), n) - m_firsts.begin();
    return begun == 0 ? Time() : m_instants.begin()[begun - 1];
}

std::uint64_t EventTable::firstAtOrAfter(Time time) const
{
    const auto at = std::lower_bound(m_instants.begin(), m_instants.end(), time);
    return at == m_instants.end() ? size() + 1 : m_firsts.begin()[at - m_instants.begin()];
}

EventSet::EventSet(const EventTable& table, const Test& test) : m_table(&table), m_has(table.classes().size())
{
    for (std::uint32_t id = 0; id < m_has.size(); ++id) {
        if (test(table.classes()[id])) {
            m_has[id] = 1;
            m_ids.push_back(id);
        }
    }
}

std::uint64_t EventSet::countInBlocks(std::uint64_t blocks) const
{
    std::uint64_t count = 0;
    for (const std::uint32_t id : m_ids)
        count += m_table->countInBlocks(id, blocks);
    return count;
}

std::uint64_t EventSet::countUpTo(std::uint64_t n) const
{
    n = m_ids.empty() ? 0 : std::min(n, m_table->size());
    std::uint64_t count = countInBlocks(n / EventTable::blockSize);
    for (; n % EventTable::blockSize != 0; --n)
        count += contains(n) ? 1U : 0U;
    return count;
}

std::uint64_t EventSet::at(std::uint64_t position) const
{
    std::uint64_t low = 0; // blocks that lie wholly before the event
    for (std::uint64_t high = m_table->size() / EventTable::blockSize; low < high;) {
        const std::uint64_t middle = high - (high - low) / 2;
        if (countInBlocks(middle) <= position)
            low = middle;
        else
            high = middle - 1;
    }
    position -= countInBlocks(low);
    for (std::uint64_t n = low * EventTable::blockSize + 1; n <= m_table->size(); ++n) {
        if (contains(n) && position-- == 0)
            return n;
    }
    return 0;
}

std::uint64_t EventSet::after(std::uint64_t n) const
{
    for (; n < m_table->size(); ++n) {
        if (n % EventTable::blockSize == 0)
            return at(countUpTo(n));
        if (contains(n + 1))
            return n + 1;
    }
    return 0;
}

std::uint64_t EventSet::before(std::uint64_t n) const
{
    if (n == 0 || m_ids.empty())
        return 0;
    for (n = std::min(n - 1, m_table->size()); n % EventTable::blockSize != 0; --n) {
        if (contains(n))
            return n;
    }
    const std::uint64_t count = countUpTo(n);
    return count == 0 ? 0 : at(count - 1);
}

} // namespace raft::index
