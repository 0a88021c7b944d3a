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
    std::uint64_t runs = 0, jobs = 1; // 0 runs = once, with its output
    Show show;

    bool runsTests() const { return program.kind == raft::outside::Kind::Tap && !program.play; }
};

// These run the program to its end, and return the exit code.
int followOutside(const OutsideArguments& arguments);
int repeatOutside(const OutsideArguments& arguments);

} // namespace cli
