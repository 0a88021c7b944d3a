// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace app {

// The window's command line. It is here so that raftarium-cli can write its man page and completion.
Usage windowUsage();

} // namespace app
