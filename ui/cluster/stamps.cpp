// SPDX-License-Identifier: MIT
#include "ui/cluster/stamps.h"

#include <QPainter>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace ui::picture {

namespace {

QImage clearImage(QSize size, double ratio)
{
    QImage image(size, QImage::Format_ARGB32_Premultiplied);
    image.setDevicePixelRatio(ratio);
    image.fill(Qt::transparent);
    return image;
}

} // namespace

void Stamps::stamp(QPainter& painter, const QString& key, const QRectF& bounds, const Draw& draw)
{
    constexpr qsizetype maxBytes = 32 << 20;
    if (m_images.size() > 1024 || m_bytes > maxBytes) { // places come and go while nodes move
        m_images.clear();
        m_bytes = 0;
    }
    const QRectF exact(bounds.topLeft() * m_ratio, bounds.size() * m_ratio);
    const QRect pixels = exact.toAlignedRect();
    const QPointF corner = QPointF(pixels.topLeft()) / m_ratio;
    QImage& image =
        m_images[{key, {exact.x() - pixels.x(), exact.y() - pixels.y(), exact.width(), exact.height()}}];
    if (image.isNull()) {
        image = clearImage(pixels.size(), m_ratio);
        m_bytes += image.sizeInBytes();
        QPainter inner(&image);
        inner.setRenderHint(QPainter::Antialiasing);
        inner.translate(-corner);
        draw(inner);
    }
    painter.drawImage(corner, image);
}

Stamps::Ring& Stamps::ringAt(QPointF center, double radius, double half)
{
    if (m_rings.size() > 64)
        m_rings.clear();
    Ring& ring = m_rings[{center.x(), center.y(), radius, half}];
    if (!ring.image.isNull())
        return ring;
    const int edge = static_cast<int>(2 * (radius + half)) + 4;
    ring.image = clearImage({edge, edge}, m_ratio);
    for (int y = 0; y < edge; ++y) {
        for (int x = 0; x < edge; ++x) {
            const QPointF way = QPointF(x + 0.5, y + 0.5) - center;
            const double across = std::abs(std::sqrt(QPointF::dotProduct(way, way)) - radius);
            if (across < half + 0.5)
                ring.pixels.push_back(
                    {x, y, (std::atan2(-way.x(), way.y()) + std::numbers::pi) * radius, across});
        }
    }
    return ring;
}

void Stamps::arc(QPainter& painter, QPointF center, double radius, double width, double share,
                 const QColor& color)
{
    center *= m_ratio;
    radius *= m_ratio;
    const double half = width * m_ratio / 2;
    const QPointF corner(std::floor(center.x() - radius - half - 1),
                         std::floor(center.y() - radius - half - 1));
    Ring& ring = ringAt(center - corner, radius, half);
    const double whole = 2 * std::numbers::pi * radius;
    const QRgb rgb = color.rgb() & RGB_MASK;
    const int edge = ring.image.width();
    auto* const bits = reinterpret_cast<QRgb*>(ring.image.bits());
    const QRectF clip = painter.clipBoundingRect().adjusted(-2, -2, 2, 2);
    const QRect seen = painter.hasClipping()
        ? QRectF(clip.topLeft() * m_ratio - corner, clip.size() * m_ratio).toRect()
        : ring.image.rect();
    const auto first = std::partition_point(ring.pixels.begin(), ring.pixels.end(),
                                            [&](const RingPixel& pixel) { return pixel.y < seen.top(); });
    for (auto next = first; next != ring.pixels.end() && next->y <= seen.bottom(); ++next) {
        const RingPixel& pixel = *next;
        if (pixel.x < seen.left() || pixel.x > seen.right())
            continue;
        const double beyond = std::min(pixel.along - share * whole, whole - pixel.along); // the nearer end
        const double distance =
            beyond <= 0 ? pixel.across : std::sqrt(beyond * beyond + pixel.across * pixel.across);
        const auto alpha = static_cast<QRgb>(255 * std::clamp(half + 0.5 - distance, 0.0, 1.0));
        bits[pixel.y * edge + pixel.x] = qPremultiply(alpha << 24U | rgb);
    }
    painter.drawImage(corner / m_ratio, ring.image);
}

} // namespace ui::picture
