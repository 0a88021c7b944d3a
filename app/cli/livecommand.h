// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

app::Usage liveUsage();
// `raftarium-cli live …`: a live cluster in the terminal. Returns the exit code: 0 = all properties held, 1 = one
// broke, 2 = the arguments are wrong, 3 = the cluster could not start or go on.
int runLive(const QStringList& arguments);

} // namespace cli
