// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/platform/mutex.h"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

// Where the engine puts what is too large for memory. Without a file system, everything stays in memory.
namespace raft::platform {

// An unlinked temporary file that takes the oldest chunks.
class SpillFile {
public:
    explicit SpillFile(std::string directory) : m_directory(std::move(directory)) { }
    ~SpillFile();
    // The writer's thread. False when the disk does not take it.
    bool write(const char* bytes, std::size_t size, std::uint64_t& offset);
    // Any thread.
    bool read(std::uint64_t offset, std::size_t size, char* bytes) const;

private:
    std::string m_directory;
    std::atomic<int> m_file{-1};
    bool m_failed = false;
    std::uint64_t m_size = 0;
};

// Blocks of memory whose contents the system may keep in an unlinked temporary file. Where the disk has no room they
// stay in memory.
class SpillBlocks {
public:
    static constexpr std::size_t blockBytes = std::size_t{1} << 20U;

    SpillBlocks() = default;
    ~SpillBlocks();
    SpillBlocks(const SpillBlocks&) = delete;
    SpillBlocks& operator=(const SpillBlocks&) = delete;

    std::byte* add(); // one more, of zeros; older ones need not stay in memory
    void rest();      // nor need any of them, until somebody reads it again

private:
    struct Block {
        std::byte* bytes = nullptr;
        bool isOnDisk = false;
    };
    std::byte* map();
    static void rest(const Block& block);

    Mutex m_mutex; // readers may call rest() while the writer adds
    std::vector<Block> m_blocks;
    int m_file = -1;
    bool m_hasFailed = false;
};

} // namespace raft::platform
