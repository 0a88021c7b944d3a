// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/extensions.h"

namespace app {

void declareExportsForOtherTools(const WindowParts& parts);
std::vector<std::pair<std::string, const char*>> phrasesOfExports(); // for the palette

} // namespace app
