// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/host/options.h"
#include "app/cli/runoptions.h"
#include "app/cli/terminal.h"

namespace cli {

struct OutsideArguments {
    raft::outside::Options program;
    std::optional<raft::Duration> runFor;
    std::vector<Timed> schedule; // for each cluster
    std::optional<std::uint64_t> chaosSeed;
    std::uint64_t runs = 0, jobs = 1; // 0 runs = once, with its output
    Show show;
    bool hasFallenBack = false; // from virtual time

    bool runsTests() const { return program.kind == raft::outside::Kind::Tap && !program.play; }
    bool hasFaults() const
    {
        return !schedule.empty() || chaosSeed || program.delay + program.jitter > raft::Duration();
    }
    bool suggestsVirtual() const { return runsTests() && !hasFallenBack && !hasFaults(); }
};

// These run the program to its end, and return the exit code.
int followOutside(const OutsideArguments& arguments);
int repeatOutside(const OutsideArguments& arguments);
// Returns nothing, after it has said why, if the tests have to run in real time.
std::optional<int> runInVirtualTime(const OutsideArguments& arguments);

void suggestVirtualTime(Terminal& terminal);

} // namespace cli
