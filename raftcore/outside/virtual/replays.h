// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/outside/virtual/testrunner.h"

namespace raft::outside {

// What replays of a failed run have shown.
struct Replayed {
    TestRun run; // with the moment from which it was lost, if that was found
    bool repeats = false;
    bool failsUnderAnySchedule = false; // as far as it was tried
    std::optional<Time> lostAt{};       // in the recording

    QStringList sentences(const TestRunner& runner) const; // with the command that repeats it
};

// Checks that the failure repeats. With `forks`, it then looks for the moment from which it fails whatever the seed.
Replayed replay(const TestRunner& runner, TestRun failed, bool forks, std::size_t jobs);

// The options and the command that run this trial again, quoted for a shell.
QString repeatArguments(const Options& options, const Trial& trial);

} // namespace raft::outside
