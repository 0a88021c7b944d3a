// SPDX-License-Identifier: MIT
#include "raftcore/trace/blake2b.h"

#include <blake2.h>

#include <array>

namespace raft::trace {

struct alignas(64) Blake2b64::State : blake2b_state { };

Blake2b64::Blake2b64() : m_state(std::make_unique<State>())
{
    blake2b_init(m_state.get(), sizeof(std::uint64_t));
}

Blake2b64::~Blake2b64() = default;

void Blake2b64::add(std::string_view bytes)
{
    blake2b_update(m_state.get(), reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size());
}

std::uint64_t Blake2b64::value() const
{
    State last = *m_state;
    std::array<std::uint8_t, sizeof(std::uint64_t)> digest{};
    blake2b_final(&last, digest.data(), digest.size());
    std::uint64_t number = 0;
    for (const std::uint8_t byte : digest)
        number = (number << 8U) | byte;
    return number;
}

} // namespace raft::trace
