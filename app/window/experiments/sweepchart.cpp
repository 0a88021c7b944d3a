// SPDX-License-Identifier: MIT
#include "app/window/experiments/sweepchart.h"

#include <QKeyEvent>
#include <QToolTip>

namespace app {

void SweepChart::setLimits(std::vector<Limit> limits)
{
    m_limits = std::move(limits);
    viewport()->update();
}

void SweepChart::drawForeground(QPainter* painter, const QRectF& rect)
{
    const QRectF area = plot();
    const QList<ui::LegendItem> looks = legend();
    for (const Limit& limit : m_limits) {
        const double x = area.left() + ui::charts::shareOn(curves().x, limit.point.x()) * area.width();
        const double y = area.bottom() - ui::charts::shareOn(curves().y, limit.point.y()) * area.height();
        painter->setPen(QPen(looks.at(static_cast<qsizetype>(limit.curve)).color, 1, Qt::DashLine));
        painter->drawLine(QPointF(x, y), QPointF(x, area.bottom()));
    }
    CurvesChart::drawForeground(painter, rect);
}

void SweepChart::mouseMoveEvent(QMouseEvent* event)
{
    CurvesChart::mouseMoveEvent(event);
    viewport()->setCursor(told() ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void SweepChart::mousePressEvent(QMouseEvent* event)
{
    if (const auto place = under(event->position()); place && event->button() == Qt::LeftButton)
        open(*place);
}

void SweepChart::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    if (const auto place = told();
        place && (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Space))
        open(*place);
    else
        CurvesChart::keyPressEvent(event);
}

void SweepChart::open(const ui::charts::Near& place)
{
    QToolTip::hideText();
    Q_EMIT pointOpened(place.curve, static_cast<std::size_t>(place.point));
}

} // namespace app
