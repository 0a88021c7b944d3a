// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

app::Usage scenarioExportUsage();
app::Usage scenarioHandoutUsage();
int runScenarioExport(const QStringList& arguments);
int runScenarioHandout(const QStringList& arguments);

} // namespace cli
