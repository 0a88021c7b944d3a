// SPDX-License-Identifier: MIT
#include "ui/export/figure.h"

#include "ui/theme/textlines.h"

#include <QImage>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace ui::exports {

namespace {

// The pixels that differ from the ground. The outer part of a glow is too faint to count.
QRect inkIn(const QImage& image, QRgb ground)
{
    constexpr int faintest = 6; // of 255
    const auto isInk = [ground](QRgb pixel) {
        return std::max({std::abs(qRed(pixel) - qRed(ground)), std::abs(qGreen(pixel) - qGreen(ground)),
                         std::abs(qBlue(pixel) - qBlue(ground))})
            > faintest;
    };
    QRect ink;
    for (int y = 0; y < image.height(); ++y) {
        int left = 0, right = image.width() - 1;
        while (left <= right && !isInk(image.pixel(left, y)))
            ++left;
        while (left < right && !isInk(image.pixel(right, y)))
            --right;
        if (left <= right)
            ink |= QRect(QPoint(left, y), QPoint(right, y));
    }
    return ink;
}

} // namespace

Figure cropped(const Figure& whole, const Theme& theme, Qt::Orientations sides)
{
    constexpr double longestSide = 640; // in pixels of the sample, which still shows a hairline
    const QColor ground = theme.color(ColorRole::Surface);
    const double share = std::min(1.0, longestSide / std::max(whole.size.width(), whole.size.height()));
    QImage sample((whole.size * share).toSize().expandedTo({1, 1}), QImage::Format_RGB32);
    sample.fill(ground);
    {
        QPainter painter(&sample);
        painter.scale(share, share);
        whole.paint(painter);
    }
    const QRectF ink = inkIn(sample, ground.rgb());
    if (ink.isEmpty())
        return whole;
    const QRectF all(QPointF(), whole.size);
    const double margin = theme.size(SizeRole::Gap);
    QRectF kept =
        QRectF(ink.topLeft() / share, ink.size() / share).adjusted(-margin, -margin, margin, margin);
    kept = QRectF(kept.toAlignedRect()) & all;
    if (!sides.testFlag(Qt::Horizontal))
        kept = {0, kept.top(), all.width(), kept.height()};
    if (!sides.testFlag(Qt::Vertical))
        kept = {kept.left(), 0, kept.width(), all.height()};
    return {kept.size(), [paint = whole.paint, corner = kept.topLeft()](QPainter& painter) {
                painter.save();
                painter.translate(-corner);
                paint(painter);
                painter.restore();
            }};
}

Figure figureOf(const Motif& motif, QSizeF size, ThemeKind kind)
{
    const Theme theme(
        kind,
        std::max(1.0, std::min(size.width() / motif.room.width(), size.height() / motif.room.height())));
    const QFont font = theme.font(FontRole::SmallStrong);
    const QFontMetricsF metrics(font);
    const double gap = theme.size(SizeRole::Gap);
    const QStringList banner = inLines(motif.banner, font, size.width() - 2 * gap, 2);
    const double top =
        banner.isEmpty() ? 0 : std::ceil(gap + static_cast<double>(banner.size()) * metrics.lineSpacing());
    const auto paint = [=, paintView = motif.paint](QPainter& painter) {
        painter.fillRect(QRectF(QPointF(), size), theme.color(ColorRole::Surface));
        painter.save();
        painter.translate(0, top);
        paintView(painter, size - QSizeF(0, top), theme);
        painter.restore();
        painter.setFont(font);
        painter.setPen(theme.color(ColorRole::Fault));
        QPointF start(gap, gap / 2 + metrics.ascent());
        for (const QString& line : banner) {
            painter.drawText(start, line);
            start.ry() += metrics.lineSpacing();
        }
    };
    return cropped({size, paint}, theme);
}

} // namespace ui::exports
