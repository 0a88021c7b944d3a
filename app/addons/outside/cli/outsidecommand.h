// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

// The commands that run somebody else's Raft.
namespace cli {

app::Usage tapUsage();
app::Usage execUsage();
app::Usage etcdUsage();
int runTap(const QStringList& arguments);
int runExec(const QStringList& arguments);
int runEtcd(const QStringList& arguments);

} // namespace cli
