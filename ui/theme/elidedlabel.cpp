// SPDX-License-Identifier: MIT
#include "ui/theme/elidedlabel.h"

#include "ui/theme/textlines.h"

#include <QPainter>

namespace ui {

ElidedLabel::ElidedLabel(QWidget* parent) : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
}

void ElidedLabel::setWords(const QString& words)
{
    if (text() == words)
        return;
    setText(words);
    setToolTip(words);
}

void ElidedLabel::setLines(int lines)
{
    m_lines = lines;
    updateGeometry();
}

QSize ElidedLabel::sizeHint() const
{
    return {QLabel::sizeHint().width() + 1, minimumSizeHint().height()};
}

QSize ElidedLabel::minimumSizeHint() const
{
    const int wide = text().isEmpty() ? 0 : fontMetrics().horizontalAdvance(QStringLiteral("mmmm"));
    return {wide, fontMetrics().height() + (m_lines - 1) * fontMetrics().lineSpacing()};
}

void ElidedLabel::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.setPen(palette().color(QPalette::WindowText));
    painter.drawText(contentsRect(), static_cast<int>(alignment()),
                     inLines(text(), font(), contentsRect().width(), m_lines).join(u'\n'));
}

} // namespace ui
