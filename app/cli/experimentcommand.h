// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

app::Usage experimentUsage();
// `raftarium-cli experiment NAME`: many runs and a table, or a CSV file.
int runExperiment(const QStringList& arguments);

} // namespace cli
