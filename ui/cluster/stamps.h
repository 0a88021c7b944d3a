// SPDX-License-Identifier: MIT
#pragma once

#include <QImage>

#include <functional>
#include <map>
#include <tuple>
#include <vector>

class QPainter;

namespace ui::picture {

// Copying pixels costs a fraction of rasterizing an antialiased outline, so what recurs in every frame is drawn once.
class Stamps {
public:
    using Draw = std::function<void(QPainter&)>;

    explicit Stamps(double devicePixelRatio = 1) : m_ratio(devicePixelRatio) { }

    // `key` and the size of `bounds` must determine everything that `draw` puts inside `bounds`.
    void stamp(QPainter& painter, const QString& key, const QRectF& bounds, const Draw& draw);
    // An arc with round ends that runs clockwise from the top, over `share` of the circle.
    void arc(QPainter& painter, QPointF center, double radius, double width, double share,
             const QColor& color);

private:
    struct RingPixel {
        int x = 0, y = 0;
        double along = 0, across = 0; // from the top and from the middle line, in device pixels
    };
    struct Ring {
        std::vector<RingPixel> pixels; // row by row
        QImage image;
    };
    using Geometry = std::tuple<double, double, double, double>;

    Ring& ringAt(QPointF center, double radius, double half);

    double m_ratio;
    std::map<std::pair<QString, Geometry>, QImage> m_images;
    qsizetype m_bytes = 0; // of those
    std::map<Geometry, Ring> m_rings;
};

} // namespace ui::picture
