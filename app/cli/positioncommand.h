// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

app::Usage positionUsage();
int runPosition(const QStringList& arguments);

} // namespace cli
