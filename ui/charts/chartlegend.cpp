// SPDX-License-Identifier: MIT
#include "ui/charts/chartlegend.h"

#include "ui/theme/thememanager.h"

#include <QLocale>
#include <QPainter>

#include <algorithm>
#include <cmath>
#include <ranges>

namespace ui {

ChartLegend::ChartLegend(ThemeManager& themes, QWidget* parent) : QWidget(parent), m_themes(themes)
{
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    connect(&themes, &ThemeManager::changed, this, [this] {
        takeHeight();
        update();
    });
}

void ChartLegend::setItems(const QList<LegendItem>& items)
{
    if (items == m_items)
        return;
    m_items = items;
    const auto names = items | std::views::transform(&LegendItem::text) | std::ranges::to<QStringList>();
    setAccessibleName(tr("Legend"));
    setAccessibleDescription(QLocale().createSeparatedList(names));
    setVisible(!items.isEmpty());
    takeHeight();
    update();
}

QList<QRectF> ChartLegend::places(double width, const Theme& theme) const
{
    const QFontMetricsF metrics(theme.font(FontRole::Caption));
    const double height = std::ceil(metrics.height()) + 2;
    const double gap = theme.scaled(10);
    QList<QRectF> all;
    double x = 0;
    double y = 0;
    for (const LegendItem& item : m_items) {
        const double wide = theme.scaled(item.line == Qt::NoPen ? 14 : 21) + std::ceil(metrics.horizontalAdvance(item.text)) + 1;
        if (x > 0 && x + wide > width) {
            x = 0;
            y += height;
        }
        all.append(QRectF(x, y, wide, height));
        x += wide + gap;
    }
    return all;
}

// Layouts in a scrolling panel give less than a height for a width asks for; a fixed one they keep.
void ChartLegend::takeHeight()
{
    setFixedHeight(std::max(1, static_cast<int>(std::ceil(heightFor(width(), m_themes.theme())))));
}

void ChartLegend::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    takeHeight();
}

double ChartLegend::heightFor(double width, const Theme& theme) const
{
    const QList<QRectF> all = places(width, theme);
    return all.isEmpty() ? 0 : all.last().bottom();
}

QSize ChartLegend::sizeHint() const
{
    return {static_cast<int>(m_themes.theme().scaled(300)), minimumHeight()};
}

QSize ChartLegend::minimumSizeHint() const
{
    return {static_cast<int>(m_themes.theme().scaled(120)), minimumHeight()};
}

void ChartLegend::drawSign(QPainter& painter, const LegendItem& item, const QRectF& area, const Theme& theme)
{
    const QPointF middle = area.center();
    const double radius = theme.scaled(3.6);
    if (item.line != Qt::NoPen) {
        painter.setPen(QPen(item.color, theme.scaled(item.lineWidth), item.line));
        painter.drawLine(QPointF(area.left(), middle.y()), QPointF(area.right(), middle.y()));
    }
    drawShape(painter, item.shape, QRectF(middle.x() - radius, middle.y() - radius, 2 * radius, 2 * radius), item.color);
}

void drawShape(QPainter& painter, LegendItem::Shape shape, const QRectF& box, const QColor& color)
{
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    switch (shape) {
    case LegendItem::Shape::None: return;
    case LegendItem::Shape::Hatch:
        painter.setPen(QPen(color, 1));
        painter.setBrush(QBrush(color, Qt::BDiagPattern));
        painter.drawRect(box.adjusted(-1, -0.5, 1, 0.5));
        return;
    case LegendItem::Shape::Block: painter.drawRoundedRect(box.adjusted(-1, -1, 1, 1), 2, 2); return;
    case LegendItem::Shape::Dot: painter.drawEllipse(box); return;
    case LegendItem::Shape::Ring:
        painter.setPen(QPen(color, 1));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(box);
        return;
    case LegendItem::Shape::Cross:
        painter.setPen(QPen(color, 1));
        painter.drawLine(box.topLeft(), box.bottomRight());
        painter.drawLine(box.bottomLeft(), box.topRight());
        return;
    case LegendItem::Shape::Triangle: painter.drawPolygon(QPolygonF{{box.bottomLeft(), {box.center().x(), box.top()}, box.bottomRight()}}); return;
    }
}

void ChartLegend::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    drawOn(painter, width(), m_themes.theme());
}

void ChartLegend::drawOn(QPainter& painter, double width, const Theme& theme) const
{
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(theme.font(FontRole::Caption));
    const QList<QRectF> all = places(width, theme);
    for (qsizetype i = 0; i < all.size(); ++i) {
        const LegendItem& item = m_items.at(i);
        const double sign = theme.scaled(item.line == Qt::NoPen ? 9 : 16);
        drawSign(painter, item, QRectF(all[i].left(), all[i].top(), sign, all[i].height()), theme);
        painter.setPen(theme.color(ColorRole::TextMuted));
        painter.drawText(all[i].adjusted(sign + theme.scaled(5), 0, 4, 0), Qt::AlignVCenter | Qt::AlignLeft, item.text);
    }
}

} // namespace ui
