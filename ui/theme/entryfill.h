// SPDX-License-Identifier: MIT
#pragma once

#include "ui/theme/theme.h"

namespace ui {

// The inside of an entry that is not known to be committed. It is paler than a node, so that nobody takes it for solid.
inline QColor entryFill(const Theme& theme, std::uint64_t term)
{
    return mixed(theme.color(ColorRole::Surface), theme.termFill(term), 0.55);
}

} // namespace ui
