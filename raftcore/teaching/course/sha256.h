// SPDX-License-Identifier: MIT
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace raft::course {

// SHA-256 (FIPS 180-4), as eight big-endian words. It derives a student's seed, which must be the same in
// WebAssembly, for which Debian has no such library.
std::array<std::uint32_t, 8> sha256(std::string_view bytes);

} // namespace raft::course
