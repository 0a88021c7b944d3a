// SPDX-License-Identifier: MIT
// What a chart draws besides its series: the axes, the faults and the dots.
#include "ui/charts/chartcanvas.h"

#include "raftcore/analysis/narration/text.h"

#include <QLocale>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace ui {

void ChartCanvas::drawBackground(QPainter* painter, const QRectF& rect)
{
    QChartView::drawBackground(painter, rect);
    for (const Period& fault : m_faults) {
        const QRectF area = areaOf(fault);
        painter->fillRect(area, m_theme.color(ColorRole::Fault, m_theme.isDark() ? 0.12 : 0.08));
        painter->fillRect(QRectF(area.topLeft(), QSizeF(1, area.height())),
                          m_theme.color(ColorRole::Fault, 0.45));
    }
    painter->setFont(m_theme.font(FontRole::Caption));
    painter->setPen(m_theme.color(ColorRole::TextFaint));
    if (m_showsValues)
        drawValues(*painter);
    if (m_showsTimes)
        drawTimes(*painter);
    drawSpread(*painter);
}

void ChartCanvas::drawValues(QPainter& painter) const
{
    const QRectF area = plot();
    const double line = painter.fontMetrics().ascent();
    double free = height(); // Labels go from the bottom up, and never touch.
    const auto tick = [&](double value, const QString& label) {
        const double y = std::floor(yOf(value));
        painter.fillRect(QRectF(area.left(), y, area.width(), 1), m_theme.color(ColorRole::Grid));
        const double top = std::max(0.0, std::min(y - line / 2, area.bottom() - line));
        if (top + line > free)
            return;
        free = top;
        // The plot starts where the timeline does, so a long label may have to reach into it.
        const double wide = std::max<double>(area.left() - 5, painter.fontMetrics().horizontalAdvance(label));
        painter.drawText(QRectF(0, top, wide, line), Qt::AlignRight | Qt::AlignVCenter | Qt::TextDontClip,
                         label);
    };
    if (m_decades) {
        for (int power = static_cast<int>(m_decades->first); power <= m_decades->second; ++power)
            tick(std::pow(10, power), text::duration(raft::Duration(std::llround(std::pow(10, power + 3)))));
        return;
    }
    constexpr double longestPlain = 1e6; // Longer numbers have no room.
    for (int i = 0; i * m_scale.step <= m_scale.top; ++i) {
        const double value = i * m_scale.step;
        tick(value,
             value < longestPlain ? QLocale().toString(value, 'f', charts::decimalsOf(m_scale.step))
                                  : QLocale().toString(value, 'g', 2));
    }
}

void ChartCanvas::drawTimes(QPainter& painter) const
{
    const QRectF area = plot();
    const double step =
        charts::niceStep((m_window.toSeconds() - m_window.fromSeconds()) * m_theme.scaled(88) / area.width());
    for (auto i = std::llround(std::ceil(m_window.fromSeconds() / step));
         static_cast<double>(i) * step <= m_window.toSeconds(); ++i) {
        const double seconds = static_cast<double>(i) * step;
        const QString label = tr("%1 s").arg(QLocale().toString(seconds, 'f', charts::decimalsOf(step)));
        const double wide = painter.fontMetrics().horizontalAdvance(label);
        const double left = std::min(placeOf({seconds, 0}).x() - wide / 2, width() - wide);
        painter.drawText(QPointF(left, area.bottom() + 2 + painter.fontMetrics().ascent()), label);
    }
}

void ChartCanvas::drawSpread(QPainter& painter) const
{
    const QRectF area = plot();
    for (std::size_t i = 0; i < m_spread.size(); ++i) {
        const double step = area.height() / static_cast<double>(m_spread.size());
        const double length = m_spread[i] * m_theme.scaled(40);
        painter.fillRect(
            QRectF(width() - length, area.bottom() - static_cast<double>(i + 1) * step, length, step),
            m_spreadColor);
    }
}

void ChartCanvas::drawDots(QPainter& painter) const
{
    constexpr qsizetype many =
        1'500; // Beyond that, they are smaller, and squares, which Qt fills much faster.
    for (const Dots& each : m_dots) {
        const bool areDense = each.points.size() > many && each.shape == LegendItem::Shape::Dot;
        const double radius = m_theme.scaled(areDense ? 1.5 : each.shape == LegendItem::Shape::Dot ? 2 : 2.6);
        for (const QPointF& point : each.points) {
            const QRectF box(placeOf(point) - QPointF(radius, radius), QSizeF(2 * radius, 2 * radius));
            if (areDense)
                painter.fillRect(box.toRect(), each.color);
            else
                drawShape(painter, each.shape, box, each.color);
        }
    }
}

void ChartCanvas::drawNames(QPainter& painter) const
{
    painter.setFont(m_theme.font(FontRole::Caption));
    const QFontMetricsF metrics(painter.font());
    // A fault's name begins at its edge, in the first line that is free there.
    std::vector<double> free(static_cast<std::size_t>(std::max(1.0, plot().height() / 2 / metrics.height())));
    for (const Period& fault : m_faults) {
        if (fault.name.isEmpty())
            continue;
        // Lower lines lie among the points, so a name ends before the next one if that leaves enough of it.
        double room = std::max(areaOf(fault).width(), m_theme.scaled(300));
        for (const Period& other : m_faults) {
            if (const double gap = areaOf(other).left() - areaOf(fault).left() - 8;
                gap >= m_theme.scaled(90) && !other.name.isEmpty())
                room = std::min(room, gap);
        }
        const QString name = metrics.elidedText(fault.name, Qt::ElideRight, room);
        const double wide = metrics.horizontalAdvance(name);
        const double left = std::min(areaOf(fault).left() + 4, width() - wide);
        const auto line = std::ranges::find_if(free, [left](double x) { return x <= left; });
        if (line == free.end())
            continue;
        *line = left + wide + 6;
        painter.setPen(fault.ink);
        painter.drawText(QPointF(left,
                                 plot().top() + static_cast<double>(line - free.begin()) * metrics.height()
                                     + metrics.ascent()),
                         name);
    }
    for (const Period& label : m_labels) {
        painter.setPen(label.ink);
        if (metrics.horizontalAdvance(label.name) + 4 <= areaOf(label).width())
            painter.drawText(areaOf(label), Qt::AlignCenter, label.name);
    }
}

} // namespace ui
