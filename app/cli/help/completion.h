// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

// Completion scripts for a program with these commands.
QString bashCompletion(const std::vector<app::Usage>& usages);
QString zshCompletion(const std::vector<app::Usage>& usages);

} // namespace cli
