// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

app::Usage traceMergeUsage();
int runTraceMerge(const QStringList& arguments);

} // namespace cli
