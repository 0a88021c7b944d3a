// SPDX-License-Identifier: MIT
#include "raftcore/node/replica/logarchive.h"

#include "raftcore/wire/bytes.h"

#include <algorithm>
#include <cassert>

namespace raft {

void LogArchive::Writer::add(const Item& item)
{
    constexpr std::size_t maxBlockBytes = 32U << 10U; // A reader searches one block from its beginning.
    assert(item.index > m_last);
    if (item.index != m_last.next() || item.term != m_term || m_values.size() >= maxBlockBytes)
        flush();
    m_last = item.index;
    m_term = item.term;
    ++m_count;
    bytes::putNumber(m_values, item.value ? item.value->size() + 1 : 0);
    m_values.append(item.value.value_or(""));
}

void LogArchive::Writer::flush()
{
    if (m_count == 0)
        return;
    bytes::putNumber(m_out, distance(m_written, m_last) - m_count);
    bytes::putNumber(m_out, m_count);
    bytes::putNumber(m_out, m_term.value());
    bytes::putText(m_out, m_values);
    m_written = m_last;
    m_count = 0;
    m_values.clear();
}

std::optional<LogArchive> LogArchive::open(std::string_view bytes, Index end)
{
    LogArchive archive;
    archive.m_bytes = bytes.size();
    Blocks blocks;
    for (Index last; !bytes.empty();) {
        const auto gap = bytes::takeNumber(bytes);
        const auto count = bytes::takeNumber(bytes);
        const auto term = bytes::takeNumber(bytes);
        const auto values = bytes::takeText(bytes);
        const std::uint64_t room = distance(last, end);
        if (!gap || !count || !term || !values || *count == 0 || *count > values->size() || *gap > room
            || *count > room - *gap)
            return std::nullopt;
        blocks.push_back({last + *gap + 1, last + *gap + *count, Term(*term), *values});
        last = blocks.back().last;
    }
    archive.m_blocks = std::make_shared<Blocks>(std::move(blocks));
    return archive;
}

// The snapshot's checksum protects the values. Even so, a wrong length never leads outside its block.
bool LogArchive::forEach(Index from, Index to, const Visit& visit) const
{
    auto block = std::ranges::lower_bound(*m_blocks, from, {}, &Block::last);
    for (; block != m_blocks->end() && std::max(from, block->first) <= to; ++block) {
        std::string_view rest = block->values;
        for (Index index = block->first; index <= std::min(block->last, to); index = index.next()) {
            Item item{index, block->term, std::nullopt};
            if (const std::uint64_t size = bytes::takeNumber(rest).value_or(0); size > 0) {
                item.value = rest.substr(0, static_cast<std::size_t>(size - 1));
                rest.remove_prefix(item.value->size());
            }
            if (index >= from && !visit(item))
                return false;
        }
    }
    return true;
}

bool LogArchive::contains(Index index) const
{
    const auto block = std::ranges::lower_bound(*m_blocks, index, {}, &Block::last);
    return block != m_blocks->end() && block->first <= index;
}

} // namespace raft
