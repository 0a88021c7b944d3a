// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

app::Usage whyUsage();
int runWhy(const QStringList& arguments);

} // namespace cli
