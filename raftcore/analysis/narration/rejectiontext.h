// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"

#include <string_view>

namespace ui::text {

// The detail of why::BadRequest or why::BadMembers in the reader's language. The details themselves are part of
// recordings and their hashes, so they cannot be reworded. An unknown detail is shown as it is.
Text rejection(std::string_view detail);

} // namespace ui::text
