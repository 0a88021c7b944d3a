// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace cli {

QString cliManPage();
QString windowManPage();

} // namespace cli
