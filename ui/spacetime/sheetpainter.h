// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/sequence/diagram.h"

class QPainter;

namespace ui {
class Theme;
} // namespace ui

namespace ui::spacetime {

sequence::TextWidth textWidthIn(const Theme& theme);
void paintSheet(QPainter& painter, const sequence::Sheet& sheet, const Theme& theme);

} // namespace ui::spacetime
