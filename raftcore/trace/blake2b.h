// SPDX-License-Identifier: MIT
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>

namespace raft::trace {

// BLAKE2b (RFC 7693) without a key and with 8 bytes of output: `b2sum -l 64`, hashlib.blake2b(digest_size=8).
class Blake2b64 {
public:
    Blake2b64();
    ~Blake2b64();
    void add(std::string_view bytes);
    std::uint64_t value() const; // the 8 bytes read as one big-endian number, as a hex dump shows them

private:
    struct State;
    std::unique_ptr<State> m_state;
};

} // namespace raft::trace
