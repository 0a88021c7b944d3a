// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

// `arguments` begin with "trace".
app::Usage traceExportUsage();
int runExport(const QStringList& arguments);

} // namespace cli
