// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/exam/items.h"

namespace app {

class CommandLine;
struct StartOptions;

// Another program that the window is to run.
struct OutsideStart {
    raft::outside::Options options;
    std::vector<raft::exam::Item> exam{}; // for it to take
};

// Puts one into `start.added` if the command line asks for it.
raft::Result<> readOutsideStart(const CommandLine& line, StartOptions& start);

} // namespace app
