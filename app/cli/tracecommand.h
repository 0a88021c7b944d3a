// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

// The commands that read recordings. Each returns the exit code.
namespace cli {

app::Usage traceCheckUsage();
int runTraceCheck(const QStringList& arguments);

app::Usage traceStatsUsage();
int runTraceStats(const QStringList& arguments);

app::Usage traceCompareUsage();
int runTraceCompare(const QStringList& arguments);

app::Usage traceReplayUsage();
int runTraceReplay(const QStringList& arguments);

} // namespace cli
