// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/commandline.h"

namespace cli {

app::Usage examUsage();
int runExam(const QStringList& arguments);

} // namespace cli
