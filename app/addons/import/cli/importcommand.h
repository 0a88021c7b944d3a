// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

app::Usage traceImportUsage();
int runImport(const QStringList& arguments);

} // namespace cli
