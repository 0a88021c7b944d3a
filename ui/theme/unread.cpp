// SPDX-License-Identifier: MIT
#include "ui/theme/unread.h"

#include "ui/theme/theme.h"

#include <QCoreApplication>
#include <QPainter>

namespace ui {

void paintUnread(QPainter& painter, const QRectF& area, const Theme& theme)
{
    if (area.isEmpty())
        return;
    painter.save();
    painter.fillRect(area, theme.color(ColorRole::Surface));
    painter.fillRect(area, QBrush(theme.color(ColorRole::Border), Qt::BDiagPattern));
    painter.setFont(theme.font(FontRole::Small));
    painter.setPen(theme.color(ColorRole::TextMuted));
    const QString words = QCoreApplication::translate("ui::Unread", "not read yet");
    const QRectF label = painter.boundingRect(area, Qt::AlignCenter, words).adjusted(-4, 0, 4, 0);
    if (area.contains(label)) {
        painter.fillRect(label, theme.color(ColorRole::Surface));
        painter.drawText(label, Qt::AlignCenter, words);
    }
    painter.restore();
}

} // namespace ui
