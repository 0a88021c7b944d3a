// SPDX-License-Identifier: MIT
#pragma once

#include "app/cli/extensions.h"

namespace cli {

int exportForAnotherTool(const ExportJob& job); // Returns the exit code.

} // namespace cli
