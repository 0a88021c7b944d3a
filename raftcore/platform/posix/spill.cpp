// SPDX-License-Identifier: MIT
#include "raftcore/platform/spill.h"

#include "raftcore/platform/descriptors.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <new>
#include <string>
#include <utility>

namespace raft::platform {

namespace {

int openUnlinked(const std::string& directory)
{
    std::error_code error;
    std::string name = directory.empty() ? std::filesystem::temp_directory_path(error).string() : directory;
    name += "/raftarium-spill-XXXXXX";
    const int file = ::mkostemp(name.data(), O_CLOEXEC);
    if (file >= 0)
        ::unlink(name.c_str()); // No other program sees it, and it goes with the process.
    return file;
}

} // namespace

SpillFile::~SpillFile()
{
    if (const int file = m_file.load(); file >= 0)
        ::close(file);
}

bool SpillFile::write(const char* bytes, std::size_t size, std::uint64_t& offset)
{
    if (m_failed)
        return false;
    if (m_file.load() < 0) {
        const int file = openUnlinked(m_directory);
        if (file < 0) {
            m_failed = true;
            return false;
        }
        m_file.store(file);
    }
    offset = m_size;
    for (std::size_t done = 0; done < size;) {
        const ssize_t n =
            ::pwrite(m_file.load(), bytes + done, size - done, static_cast<off_t>(m_size + done));
        if (n <= 0) { // a full disk: everything stays in memory from here on
            m_failed = true;
            return false;
        }
        done += static_cast<std::size_t>(n);
    }
    m_size += size;
    return true;
}

bool SpillFile::read(std::uint64_t offset, std::size_t size, char* bytes) const
{
    for (std::size_t done = 0; done < size;) {
        const ssize_t n =
            ::pread(m_file.load(), bytes + done, size - done, static_cast<off_t>(offset + done));
        if (n <= 0)
            return false;
        done += static_cast<std::size_t>(n);
    }
    return true;
}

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
    if (m_file < 0)
        m_file = openUnlinked({});
    const auto offset = static_cast<off_t>(m_blocks.size() * blockBytes);
    void* bytes = MAP_FAILED;
    if (m_file >= 0 && reserve(m_file, (m_blocks.size() + 1) * blockBytes))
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

} // namespace raft::platform
