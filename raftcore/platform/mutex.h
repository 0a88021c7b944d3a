// SPDX-License-Identifier: MIT
#pragma once

#include <mutex>

namespace raft::platform {

// The engine starts no thread, but a desktop program reads its trace from several. WebAssembly has only one.
#if defined(__wasm__) && !defined(__wasm_atomics__)
struct Mutex {
    void lock() { }
    void unlock() { }
};
#else
using Mutex = std::mutex;
#endif

} // namespace raft::platform
