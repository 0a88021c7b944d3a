// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

app::Usage helpUsage();
int runHelp(const QStringList& arguments);

QString overview(const QString& family); // lists the commands of "trace" or "scenario", or all commands

} // namespace cli
