// SPDX-License-Identifier: MIT
#include "raftcore/trace/spilledlist.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <filesystem>
#include <new>
#include <string>
#include <utility>

namespace raft::trace {

SpillBlocks::~SpillBlocks()
{
    for (const Block& block : m_blocks)
        ::munmap(block.bytes, blockBytes);
    if (m_file >= 0)
        ::close(m_file);
}

std::byte* SpillBlocks::add()
{
    const std::scoped_lock lock(m_mutex);
    if (m_blocks.size() > 1) // the newest values are still in use
        rest(m_blocks[m_blocks.size() - 2]);
    if (std::byte* bytes = map()) {
        m_blocks.push_back({bytes, true});
        return bytes;
    }
    void* bytes = ::mmap(nullptr, blockBytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (bytes == MAP_FAILED)
        throw std::bad_alloc();
    m_blocks.push_back({static_cast<std::byte*>(bytes), false});
    return m_blocks.back().bytes;
}

// The room is reserved first: to write to a page that the disk cannot take would end the program.
std::byte* SpillBlocks::map()
{
    if (m_hasFailed || m_blocks.empty()) // one block is not worth a file
        return nullptr;
    if (m_file < 0) {
        std::error_code error;
        std::string name = std::filesystem::temp_directory_path(error).string() + "/raftarium-index-XXXXXX";
        m_file = ::mkostemp(name.data(), O_CLOEXEC);
        if (m_file >= 0)
            ::unlink(name.c_str()); // nobody else sees it, and it goes with the process
    }
    const auto offset = static_cast<off_t>(m_blocks.size() * blockBytes);
    void* bytes = MAP_FAILED;
    if (m_file >= 0 && ::posix_fallocate(m_file, offset, static_cast<off_t>(blockBytes)) == 0)
        bytes = ::mmap(nullptr, blockBytes, PROT_READ | PROT_WRITE, MAP_SHARED, m_file, offset);
    m_hasFailed = bytes == MAP_FAILED;
    return m_hasFailed ? nullptr : static_cast<std::byte*>(bytes);
}

// The pages stay in the system's cache, or on the disk, and come back when they are read.
void SpillBlocks::rest(const Block& block)
{
    if (block.isOnDisk)
        ::madvise(block.bytes, blockBytes, MADV_DONTNEED);
}

void SpillBlocks::rest()
{
    const std::scoped_lock lock(m_mutex);
    for (const Block& block : m_blocks)
        rest(block);
}

} // namespace raft::trace
