// SPDX-License-Identifier: MIT
#include "raftcore/trace/chunk.h"

#include <algorithm>
#include <cassert>

namespace raft::trace {

ChunkDirectory::~ChunkDirectory()
{
    for (auto& block : m_blocks)
        delete block.load();
}

void ChunkDirectory::push(std::unique_ptr<Chunk> chunk)
{
    const std::size_t size = m_size.load(std::memory_order_relaxed);
    auto& block = m_blocks.at(size / blockSize);
    if (!block.load(std::memory_order_relaxed))
        block.store(std::make_unique<Block>().release(), std::memory_order_release);
    block.load(std::memory_order_relaxed)->chunks[size % blockSize] = std::move(chunk);
    m_size.store(size + 1, std::memory_order_release);
}

SpillCache::Bytes SpillCache::bytesOf(const platform::SpillFile& file, std::size_t number, const Chunk& chunk)
{
    {
        const std::lock_guard lock(m_mutex);
        for (Slot& slot : m_slots) {
            if (slot.number == number) {
                slot.usedAt = ++m_clock;
                return slot.bytes;
            }
        }
    }
    auto bytes = std::make_shared<std::vector<char>>(chunk.used);
    if (!file.read(chunk.fileOffset, chunk.used, bytes->data()))
        return nullptr;
    const std::lock_guard lock(m_mutex);
    Slot& oldest = *std::min_element(m_slots.begin(), m_slots.end(),
                                     [](const Slot& a, const Slot& b) { return a.usedAt < b.usedAt; });
    oldest = {number, ++m_clock, bytes};
    return bytes;
}

} // namespace raft::trace
