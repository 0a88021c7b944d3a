// SPDX-License-Identifier: MIT
// Takes the place of blake2b.cpp in WebAssembly, for which Debian has no libb2. The names are those of RFC 7693.
#include "raftcore/trace/blake2b.h"

#include <array>
#include <bit>

namespace raft::trace {

namespace {

using Block = std::array<std::uint64_t, 16>;

constexpr std::array<std::uint64_t, 8> iv{0x6A09E667F3BCC908, 0xBB67AE8584CAA73B, 0x3C6EF372FE94F82B,
                                          0xA54FF53A5F1D36F1, 0x510E527FADE682D1, 0x9B05688C2B3E6C1F,
                                          0x1F83D9ABFB41BD6B, 0x5BE0CD19137E2179};
// Each hex digit, from the left, is the index of a message word.
constexpr std::array<std::uint64_t, 10> sigma{
    0x0123456789ABCDEF, 0xEA489FD61C02B753, 0xB8C052FDAE367194, 0x7931DCBE265A40F8, 0x905724AFE1BC683D,
    0x2C6A0B834D75FE19, 0xC51FED4A0763928B, 0xDB7EC13950F4862A, 0x6FE9B308C2D714A5, 0xA2847615FB9E3CD0};

// Steps 0 to 3 of a round mix the columns of a square of four by four words, and 4 to 7 its diagonals.
void mix(Block& v, unsigned step, std::uint64_t x, std::uint64_t y)
{
    const auto at = [&v, step](unsigned row) -> std::uint64_t& {
        return v[4 * row + (step + step / 4 * row) % 4];
    };
    const auto half = [&at](std::uint64_t word, int first, int second) {
        at(0) += at(1) + word;
        at(3) = std::rotr(at(3) ^ at(0), first);
        at(2) += at(3);
        at(1) = std::rotr(at(1) ^ at(2), second);
    };
    half(x, 32, 24);
    half(y, 16, 63);
}

} // namespace

struct Blake2b64::State {
    void compress(bool isLast)
    {
        Block v{};
        for (std::size_t i = 0; i < h.size(); ++i) {
            v[i] = h[i];
            v[i + 8] = iv[i];
        }
        v[12] ^= size;
        v[14] ^= isLast ? ~std::uint64_t{0} : 0;
        for (unsigned round = 0; round < 12; ++round) {
            const auto word = [&](unsigned i) { return block[(sigma[round % 10] >> (60 - 4 * i)) & 0xFU]; };
            for (unsigned step = 0; step < 8; ++step)
                mix(v, step, word(2 * step), word(2 * step + 1));
        }
        for (std::size_t i = 0; i < h.size(); ++i)
            h[i] ^= v[i] ^ v[i + 8];
        block = {};
    }

    std::array<std::uint64_t, 8> h = iv;
    Block block{};
    std::uint64_t size = 0;
};

Blake2b64::Blake2b64() : m_state(std::make_unique<State>())
{
    m_state->h[0] ^= 0x0101'0000U | sizeof(std::uint64_t); // No key, and a digest of 8 bytes.
}

Blake2b64::~Blake2b64() = default;

void Blake2b64::add(std::string_view bytes)
{
    for (const char byte : bytes) {
        const auto place = static_cast<std::size_t>(m_state->size % sizeof(Block));
        if (place == 0 && m_state->size > 0) // Only now is it certain that the full block is not the last.
            m_state->compress(false);
        m_state->block[place / 8] |= std::uint64_t{static_cast<unsigned char>(byte)} << (place % 8 * 8);
        ++m_state->size;
    }
}

std::uint64_t Blake2b64::value() const
{
    State last = *m_state;
    last.compress(true);
    std::uint64_t number = 0;
    for (unsigned shift = 0; shift < 64; shift += 8)
        number = (number << 8U) | ((last.h[0] >> shift) & 0xFFU);
    return number;
}

} // namespace raft::trace
