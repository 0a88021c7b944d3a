// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

// trace export, trace import: recordings for other people's tools, and from them. `arguments` begin with "trace".
app::Usage traceExportUsage();
int runExport(const QStringList& arguments);
app::Usage traceImportUsage();
int runImport(const QStringList& arguments);

} // namespace cli
