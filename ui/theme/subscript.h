// SPDX-License-Identifier: MIT
#pragma once

#include <QRectF>
#include <QString>

class QPainter;

namespace ui {

// Draws "C_new" as a C with the subscript "new", in the painter's font and pen. The type shrinks if the room is narrow.
void drawWithSubscript(QPainter& painter, const QRectF& room, const QString& words);

} // namespace ui
