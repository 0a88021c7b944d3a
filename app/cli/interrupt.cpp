// SPDX-License-Identifier: MIT
#include "app/cli/interrupt.h"

#include <atomic>
#include <csignal>

namespace cli {

namespace {

std::atomic<int> interrupted = 0; // Other threads ask too.
void interrupt(int) { interrupted = 1; }

} // namespace

void watchForInterrupt()
{
    std::signal(SIGINT, interrupt);
    std::signal(SIGTERM, interrupt);
    std::signal(SIGPIPE, interrupt); // nobody reads any more (| head): recordings are still closed, temporary disks removed
    if (std::signal(SIGHUP, interrupt) == SIG_IGN)
        std::signal(SIGHUP, SIG_IGN); // started by nohup
}

bool isInterrupted() { return interrupted != 0; }

} // namespace cli
