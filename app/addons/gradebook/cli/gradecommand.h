// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

app::Usage gradeUsage();
int runGrade(const QStringList& arguments);

} // namespace cli
