// SPDX-License-Identifier: MIT
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <thread>
#include <vector>

namespace raft {

// Calls body(0) to body(count - 1) on up to `jobs` threads, one of which is the caller's, and waits for all calls.
// A call that returns false stops the loop, and the result is then false. Indexes are handed out in rising order,
// and each one that was handed out is called. So a stop skips no lower index, and a call may wait for a lower one.
inline bool parallelFor(std::uint64_t count, std::uint64_t jobs,
                        const std::function<bool(std::uint64_t)>& body)
{
    std::atomic<std::uint64_t> next = 0;
    std::atomic<bool> isStopped = false;
    const auto work = [&] {
        while (!isStopped) {
            const std::uint64_t index = next++;
            if (index >= count)
                return;
            if (!body(index))
                isStopped = true;
        }
    };
    std::vector<std::thread> threads;
    while (threads.size() + 1 < jobs && threads.size() + 1 < count)
        threads.emplace_back(work);
    work();
    for (std::thread& thread : threads)
        thread.join();
    return !isStopped;
}

} // namespace raft
