// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

app::Usage breakUsage();
int runBreak(const QStringList& arguments);

} // namespace cli
