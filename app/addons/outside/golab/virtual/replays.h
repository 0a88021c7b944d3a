// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/golab/virtual/testrunner.h"

namespace raft::outside {

// Forks a failure that repeats, to find the moment from which it fails whatever the seed, and marks that in its
// recording. Returns true, and marks nothing, if the forks fail from the very beginning.
bool markLostMoment(const TestRunner& runner, TestRun& failed, std::size_t jobs);

// The command that runs this trial again, quoted for a shell.
QString repeatCommand(const Options& options, const Trial& trial);
// What the replays of a failure have shown, and how to repeat it.
QStringList replayLines(const Options& options, const TestRun& failed, bool failsUnderAnySchedule);

} // namespace raft::outside
