// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

#include <functional>

namespace app {

// The window's command line. It is here so that raftarium-cli can write its man page and completion.
Usage windowUsage();
std::function<void(Usage&)>& windowUsageExtension(); // Add-ons set it when the application starts.

} // namespace app
