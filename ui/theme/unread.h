// SPDX-License-Identifier: MIT
#pragma once

class QPainter;
class QRectF;

namespace ui {

class Theme;

// Covers the part of a time axis that has not been read from the recording yet.
void paintUnread(QPainter& painter, const QRectF& area, const Theme& theme);

} // namespace ui
