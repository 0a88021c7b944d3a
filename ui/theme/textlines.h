// SPDX-License-Identifier: MIT
#pragma once

#include <QFont>
#include <QStringList>

class QPainter;
class QRectF;

namespace ui {

// Words in as many lines as they take at this width, in pixels. Of more than `most` lines the last one ends in dots.
QStringList inLines(const QString& words, const QFont& font, double width, int most = 1'000);

// Draws the words in as many lines as the room has, and ends them with "…" if that is not enough.
void drawWithin(QPainter& painter, const QRectF& room, Qt::Alignment alignment, const QString& words);

} // namespace ui
