// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/commandline.h"

namespace cli {

// What both forms of `experiment` read from the command line.
struct ExperimentOptions {
    std::uint64_t trials = 0, seed = 1, jobs = 1;
    QString csv;
    bool force = false;
};

// `experiment RECORDING`, which returns the exit code.
int repeatIncident(const QString& path, const app::CommandLine& line, const ExperimentOptions& options);

} // namespace cli
