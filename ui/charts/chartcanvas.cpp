// SPDX-License-Identifier: MIT
#include "ui/charts/chartcanvas.h"

#include "ui/theme/unread.h"

#include <QtCharts/QChart>
#include <QtCharts/QLegend>
#include <QtCharts/QValueAxis>

#include <QGraphicsLayout>
#include <QGuiApplication>
#include <QMouseEvent>
#include <QPainter>
#include <QStyleHints>

#include <algorithm>
#include <cmath>

namespace ui {

using raft::Time;

ChartCanvas::ChartCanvas(QWidget* parent)
    : QChartView(new QChart, parent), m_times(new QValueAxis(this)), m_values(new QValueAxis(this))
{
    setFrameShape(QFrame::NoFrame);
    setRubberBand(QChartView::NoRubberBand);
    setRenderHint(QPainter::Antialiasing);
    setFocusPolicy(Qt::StrongFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setMouseTracking(true);
    chart()->legend()->hide();
    chart()->setAnimationOptions(QChart::NoAnimation);
    chart()->setBackgroundVisible(false);
    chart()->layout()->setContentsMargins(0, 0, 0, 0);
    chart()->setMargins({});
    // Qt's axes take as much room as their labels need, so no two charts would line up. They only scale the series.
    for (QValueAxis* axis : {m_times, m_values})
        axis->setVisible(false);
    chart()->addAxis(m_times, Qt::AlignBottom);
    chart()->addAxis(m_values, Qt::AlignLeft);
}

void ChartCanvas::takeTheme(const Theme& theme)
{
    m_theme = theme;
    placeChart();
    setBackgroundBrush(theme.color(ColorRole::Surface));
    m_playheadColor = theme.color(ColorRole::Playhead);
    m_focusColor = theme.color(ColorRole::Focus);
    m_hoverColor = theme.color(ColorRole::Outline);
    m_brushColor = theme.color(ColorRole::Accent);
    viewport()->update();
}

void ChartCanvas::placeChart()
{
    chart()->setPlotArea(plot());
    chart()->layout()->activate();
    viewport()->update();
}

void ChartCanvas::resizeEvent(QResizeEvent* event)
{
    QChartView::resizeEvent(event);
    placeChart();
}

void ChartCanvas::setFrame(double left, double right, bool showsTimes)
{
    if (left == m_left && right == m_right && showsTimes == m_showsTimes)
        return;
    std::tie(m_left, m_right, m_showsTimes) = std::tie(left, right, showsTimes);
    placeChart();
}

void ChartCanvas::setSpread(std::vector<double> shares, const QColor& color)
{
    m_spread = std::move(shares);
    m_spreadColor = color;
    viewport()->update();
}

void ChartCanvas::setDots(std::vector<Dots> dots)
{
    m_dots = std::move(dots);
    viewport()->update();
}

void ChartCanvas::setFaults(std::vector<Period> faults)
{
    m_faults = std::move(faults);
    viewport()->update();
}

void ChartCanvas::setLabels(std::vector<Period> labels)
{
    m_labels = std::move(labels);
    viewport()->update();
}

void ChartCanvas::addSeries(QAbstractSeries* series)
{
    chart()->addSeries(series);
    series->attachAxis(m_times);
    series->attachAxis(m_values);
}

void ChartCanvas::setWindow(const charts::Window& window)
{
    m_window = window;
    m_times->setRange(window.fromSeconds(), window.toSeconds());
}

void ChartCanvas::setScale(const charts::Scale& scale)
{
    m_scale = scale;
    m_values->setRange(0, scale.top);
}

void ChartCanvas::setLogScale(double lowest, double highest)
{
    constexpr double air = 0.25; // of the height, for the names of the faults
    const double low = std::floor(std::log10(lowest)), high = std::max(low + 1, std::log10(highest));
    m_decades = {low, high + air * (high - low)};
}

int ChartCanvas::ticks() const
{
    const int label = QFontMetrics(m_theme.font(FontRole::Caption)).height();
    return std::clamp(static_cast<int>(plot().height()) / (2 * label), 2, 4);
}

void ChartCanvas::hideValues()
{
    m_showsValues = false;
}

void ChartCanvas::setInstants(Time playhead, std::optional<Time> hovered)
{
    if (playhead == m_playhead && hovered == m_hovered)
        return;
    m_playhead = playhead;
    m_hovered = hovered;
    viewport()->update();
}

void ChartCanvas::setBrush(std::optional<Range> brush)
{
    if (brush == m_brush)
        return;
    m_brush = brush;
    viewport()->update();
}

// ------------------------------------------------------------ places and instants

QRectF ChartCanvas::plot() const
{
    const double times = m_showsTimes ? m_theme.scaled(timesHeight) : 0;
    return {m_left, 1, std::max(1.0, width() - m_left - m_right), std::max(1.0, height() - 3 - times)};
}

double ChartCanvas::yOf(double value) const
{
    const double share = !m_decades ? value / m_scale.top : value <= 0 ? 0 : (std::log10(value) - m_decades->first) / (m_decades->second - m_decades->first);
    const QRectF area = plot();
    return area.bottom() - std::max(0.0, share) * area.height();
}

QPointF ChartCanvas::placeOf(QPointF point) const
{
    return {xOf(Time(std::llround(point.x() * 1e6))), yOf(point.y())};
}

QRectF ChartCanvas::areaOf(const Period& period) const
{
    const double left = xOf(std::max(period.from, m_window.from)), right = xOf(std::min(period.to, m_window.to));
    return {left, plot().top(), std::max(1.0, right - left), plot().height()};
}

double ChartCanvas::xOf(Time time) const
{
    const QRectF area = plot();
    const double length = std::max(1.0, static_cast<double>((m_window.to - m_window.from).count()));
    return area.left() + static_cast<double>((time - m_window.from).count()) / length * area.width();
}

Time ChartCanvas::timeAt(double x) const
{
    const QRectF area = plot();
    const double share = std::clamp((x - area.left()) / std::max(1.0, area.width()), 0.0, 1.0);
    return m_window.from + raft::Duration(static_cast<std::int64_t>(share * static_cast<double>((m_window.to - m_window.from).count())));
}

void ChartCanvas::setUnread(std::optional<Time> from, const Theme& theme)
{
    if (from || m_unread)
        viewport()->update();
    m_unread = from ? std::optional(std::pair(*from, theme)) : std::nullopt;
}

void ChartCanvas::drawForeground(QPainter* painter, const QRectF& rect)
{
    QChartView::drawForeground(painter, rect);
    drawNames(*painter);
    drawDots(*painter);
    const QRectF area = plot();
    if (m_unread && m_unread->first < m_window.to)
        paintUnread(*painter, QRectF(QPointF(xOf(std::max(m_unread->first, m_window.from)), area.top()), area.bottomRight()), m_unread->second);
    const auto line = [&](Time time, const QPen& pen) {
        if (time < m_window.from || time > m_window.to)
            return;
        const double x = std::floor(xOf(time)) + 0.5;
        painter->setPen(pen);
        painter->drawLine(QPointF(x, area.top()), QPointF(x, area.bottom()));
    };
    if (m_brush && m_brush->second >= m_window.from && m_brush->first <= m_window.to) {
        const double left = xOf(std::max(m_brush->first, m_window.from)), right = xOf(std::min(m_brush->second, m_window.to));
        QColor shade = m_brushColor;
        shade.setAlphaF(0.16F);
        painter->fillRect(QRectF(left, area.top(), right - left, area.height()), shade);
        line(m_brush->first, QPen(m_brushColor, 1));
        line(m_brush->second, QPen(m_brushColor, 1));
    }
    if (m_hovered)
        line(*m_hovered, QPen(m_hoverColor, 1, Qt::DotLine));
    line(m_playhead, QPen(m_playheadColor, 1.4));
    if (m_focusFrame.isOn()) {
        painter->setPen(QPen(m_focusColor, 1.6));
        painter->setBrush(Qt::NoBrush);
        painter->drawRoundedRect(area.adjusted(-1, -1, 1, 1), 3, 3);
    }
}

// ------------------------------------------------------------ pointer

void ChartCanvas::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton || !plot().adjusted(-4, -4, 4, 4).contains(event->position()))
        return;
    m_pressedAt = event->position().x();
    m_dragging = false;
    Q_EMIT brushDropped();
    Q_EMIT clicked(timeAt(event->position().x()));
}

void ChartCanvas::mouseMoveEvent(QMouseEvent* event)
{
    if (m_pressedAt) {
        const double x = event->position().x();
        m_dragging = m_dragging || std::abs(x - *m_pressedAt) >= QGuiApplication::styleHints()->startDragDistance() / 2;
        const Time now = timeAt(x), pressed = timeAt(*m_pressedAt);
        if (m_dragging)
            Q_EMIT brushed(std::min(now, pressed), std::max(now, pressed));
        Q_EMIT clicked(now);
    }
    if (plot().contains(event->position()))
        Q_EMIT hovered(timeAt(event->position().x()), event->globalPosition().toPoint());
    else
        Q_EMIT left();
}

void ChartCanvas::mouseReleaseEvent(QMouseEvent* event)
{
    Q_UNUSED(event)
    m_pressedAt.reset();
    m_dragging = false;
}

// A hundredth of what is seen; a tenth with Shift. Return begins a range at the playhead, and ends it.
void ChartCanvas::keyPressEvent(QKeyEvent* event)
{
    const Qt::KeyboardModifiers modifiers = event->modifiers() & ~Qt::KeypadModifier;
    const auto part = (m_window.to - m_window.from) / (modifiers == Qt::ShiftModifier ? 10 : 100);
    const bool isPlain = modifiers == Qt::NoModifier || modifiers == Qt::ShiftModifier;
    if (isPlain && event->key() == Qt::Key_Left)
        Q_EMIT stepped(-part);
    else if (isPlain && event->key() == Qt::Key_Right)
        Q_EMIT stepped(part);
    else if (isPlain && event->key() == Qt::Key_Home)
        Q_EMIT clicked(m_window.from);
    else if (isPlain && event->key() == Qt::Key_End)
        Q_EMIT clicked(m_window.to);
    else if (isPlain && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter))
        Q_EMIT markWanted();
    else if (isPlain && event->key() == Qt::Key_Escape && m_brush)
        Q_EMIT brushDropped();
    else
        event->ignore(); // up and down scroll the panel
}

void ChartCanvas::focusInEvent(QFocusEvent* event)
{
    m_focusFrame.take(*event);
    QChartView::focusInEvent(event);
    viewport()->update();
}

void ChartCanvas::focusOutEvent(QFocusEvent* event)
{
    m_focusFrame.take(*event);
    QChartView::focusOutEvent(event);
    viewport()->update();
}

void ChartCanvas::wheelEvent(QWheelEvent* event)
{
    event->ignore(); // the panel scrolls
}

bool ChartCanvas::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::Leave)
        Q_EMIT left();
    return QChartView::viewportEvent(event);
}

} // namespace ui
