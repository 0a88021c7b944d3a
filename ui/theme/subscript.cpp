// SPDX-License-Identifier: MIT
#include "ui/theme/subscript.h"

#include <QPainter>

#include <algorithm>

namespace ui {

void drawWithSubscript(QPainter& painter, const QRectF& room, const QString& words)
{
    const QString base = words.section(u'_', 0, 0);
    const QString subscript = words.section(u'_', 1);
    const QFont usual = painter.font();
    QFont small = usual;
    small.setPixelSize(std::max(1, usual.pixelSize() * 5 / 6));
    const QFontMetricsF metrics(usual);
    const double baseWidth = metrics.horizontalAdvance(base);
    const double width = baseWidth + QFontMetricsF(small).horizontalAdvance(subscript);
    const double squeeze = std::min(1.0, room.width() / std::max(1.0, width));
    painter.save();
    painter.translate(room.center());
    painter.scale(squeeze, squeeze);
    const double baseline = metrics.capHeight() * (subscript.isEmpty() ? 0.5 : 0.35);
    painter.drawText(QPointF(-width / 2, baseline), base);
    painter.setFont(small);
    painter.drawText(QPointF(baseWidth - width / 2, baseline + metrics.capHeight() * 0.25), subscript);
    painter.restore();
}

} // namespace ui
