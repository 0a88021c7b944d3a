// SPDX-License-Identifier: MIT
#include "raftcore/platform/spill.h"

#include "raftcore/platform/descriptors.h"
#include "raftcore/platform/windows/win32.h"

#include <new>

namespace raft::platform {

namespace {

// Windows deletes the file when the process ends, in whatever way.
int openScratch(const std::string& directory)
{
    const std::string folder = directory.empty() ? win32::temporaryFolder() : directory + '/';
    return win32::openFile(folder + "raftarium-spill-" + win32::randomDigits(),
                           {.access = GENERIC_READ | GENERIC_WRITE,
                            .disposition = CREATE_NEW,
                            .flags = FILE_FLAG_DELETE_ON_CLOSE,
                            .sharing = 0});
}

} // namespace

SpillFile::~SpillFile()
{
    closeDescriptor(m_file.load());
}

bool SpillFile::write(const char* bytes, std::size_t size, std::uint64_t& offset)
{
    if (m_failed)
        return false;
    if (m_file.load() < 0)
        m_file.store(openScratch(m_directory));
    offset = m_size;
    OVERLAPPED place = win32::at(offset);
    DWORD count = 0;
    // After a failure, such as a full disk, everything stays in memory.
    m_failed = WriteFile(win32::handleOf(m_file.load()), bytes, static_cast<DWORD>(size), &count, &place) == 0
        || count != size;
    m_size += size;
    return !m_failed;
}

bool SpillFile::read(std::uint64_t offset, std::size_t size, char* bytes) const
{
    OVERLAPPED place = win32::at(offset);
    DWORD count = 0;
    return ReadFile(win32::handleOf(m_file.load()), bytes, static_cast<DWORD>(size), &count, &place) != 0
        && count == size;
}

SpillBlocks::~SpillBlocks()
{
    for (const Block& block : m_blocks) {
        if (block.isOnDisk)
            UnmapViewOfFile(block.bytes);
        else
            VirtualFree(block.bytes, 0, MEM_RELEASE);
    }
    closeDescriptor(m_file);
}

std::byte* SpillBlocks::add()
{
    const std::scoped_lock lock(m_mutex);
    if (m_blocks.size() > 1) // the newest values are still in use
        rest(m_blocks[m_blocks.size() - 2]);
    if (std::byte* bytes = map())
        return m_blocks.emplace_back(Block{bytes, true}).bytes;
    void* bytes = VirtualAlloc(nullptr, blockBytes, MEM_COMMIT | MEM_RESERVE, PAGE_READWRITE);
    if (bytes == nullptr)
        throw std::bad_alloc();
    return m_blocks.emplace_back(Block{static_cast<std::byte*>(bytes), false}).bytes;
}

// A mapping that is longer than its file makes the file grow, and fails if the disk has no room.
std::byte* SpillBlocks::map()
{
    if (m_hasFailed || m_blocks.empty()) // one block is not worth a file
        return nullptr;
    if (m_file < 0)
        m_file = openScratch({});
    const OVERLAPPED start = win32::at(m_blocks.size() * blockBytes),
                     end = win32::at((m_blocks.size() + 1) * blockBytes);
    HANDLE mapping = m_file < 0 ? nullptr
                                : CreateFileMappingW(win32::handleOf(m_file), nullptr, PAGE_READWRITE,
                                                     end.OffsetHigh, end.Offset, nullptr);
    void* bytes = nullptr;
    if (mapping != nullptr) {
        bytes = MapViewOfFile(mapping, FILE_MAP_WRITE, start.OffsetHigh, start.Offset, blockBytes);
        CloseHandle(mapping); // The view keeps it alive.
    }
    m_hasFailed = bytes == nullptr;
    return static_cast<std::byte*>(bytes);
}

// Unlocking pages that are not locked takes them out of the working set. They come back when they are read.
void SpillBlocks::rest(const Block& block)
{
    if (block.isOnDisk)
        VirtualUnlock(block.bytes, blockBytes);
}

void SpillBlocks::rest()
{
    const std::scoped_lock lock(m_mutex);
    for (const Block& block : m_blocks)
        rest(block);
}

} // namespace raft::platform
