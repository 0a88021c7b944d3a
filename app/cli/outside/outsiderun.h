// SPDX-License-Identifier: MIT
#pragma once

#include "app/cli/runoptions.h"
#include "raftcore/outside/options.h"

namespace cli {

struct OutsideArguments {
    raft::outside::Options program;
    std::optional<raft::Duration> runFor;
    std::vector<Timed> schedule; // for each cluster
    std::optional<std::uint64_t> chaosSeed;
    Show show;

    bool runsTests() const { return program.kind == raft::outside::Kind::Tap && !program.play; }
};

int followOutside(
    const OutsideArguments& arguments); // runs the program to its end, and returns the exit code

} // namespace cli
