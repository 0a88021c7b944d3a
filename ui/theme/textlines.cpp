// SPDX-License-Identifier: MIT
#include "ui/theme/textlines.h"

#include <QFontMetricsF>
#include <QPainter>
#include <QTextLayout>

namespace ui {

QStringList inLines(const QString& words, const QFont& font, double width, int most)
{
    if (words.isEmpty())
        return {};
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    QTextLayout layout(words, font);
    layout.setTextOption(option);
    QStringList lines;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid() && lines.size() < most; line = layout.createLine()) {
        line.setLineWidth(width);
        const bool isCut = lines.size() + 1 == most && line.textStart() + line.textLength() < words.size();
        lines << (isCut ? QFontMetricsF(font).elidedText(words.mid(line.textStart()), Qt::ElideRight, width)
                        : words.mid(line.textStart(), line.textLength()).trimmed());
    }
    layout.endLayout();
    return lines;
}

void drawWithin(QPainter& painter, const QRectF& room, Qt::Alignment alignment, const QString& words)
{
    const QFontMetricsF metrics(painter.font());
    const int lines = std::max(1, static_cast<int>((room.height() + 1) / metrics.lineSpacing()));
    painter.drawText(room, static_cast<int>(alignment) | Qt::TextDontClip, inLines(words, painter.font(), room.width(), lines).join(u'\n'));
}

} // namespace ui
