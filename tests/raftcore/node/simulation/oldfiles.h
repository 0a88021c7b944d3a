// SPDX-License-Identifier: MIT
#pragma once

#include "tests/raftcore/node/simulation/world.h"

namespace raft::simulation {

enum class Release : std::uint8_t {
    WithoutDisks /* 0.2.0 */,
    WithoutIdentities /* 0.3.0 */,
    WithoutHistories /* 0.4.0 */,
    WithoutProofs /* 0.5.0 */,
};

// Takes from a file's notes what that release did not store.
void makeOld(File& file, Release release);

} // namespace raft::simulation
