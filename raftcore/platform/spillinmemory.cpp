// SPDX-License-Identifier: MIT
// Takes the place of spill.cpp in WebAssembly, which has no files.
#include "raftcore/platform/spill.h"

namespace raft::platform {

SpillFile::~SpillFile() = default;

bool SpillFile::write(const char*, std::size_t, std::uint64_t&)
{
    return false;
}

bool SpillFile::read(std::uint64_t, std::size_t, char*) const
{
    return false;
}

SpillBlocks::~SpillBlocks()
{
    for (const Block& block : m_blocks)
        delete[] block.bytes;
}

std::byte* SpillBlocks::add()
{
    return m_blocks.emplace_back(Block{new std::byte[blockBytes](), false}).bytes;
}

void SpillBlocks::rest() { }

} // namespace raft::platform
