// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

std::vector<app::Usage> allUsages();
QString commandOf(const app::Usage& usage); // "trace stats"
// The words that can follow "trace" or "scenario", or the program's name if `family` is empty.
QStringList subcommandsOf(const QString& family);

// `arguments` begin with the command. Returns the exit code.
int runCommand(const QStringList& arguments);

} // namespace cli
