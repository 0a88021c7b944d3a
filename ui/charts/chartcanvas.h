// SPDX-License-Identifier: MIT
#pragma once

#include <QtCharts/QChartView>

#include "ui/charts/chartlegend.h"
#include "ui/charts/chartpoints.h"
#include "ui/theme/focusframe.h"
#include "ui/theme/theme.h"

#include <optional>
#include <vector>

class QValueAxis;

namespace ui {

// One chart in the program's clothes: time across, the playhead upon it. A click, a drag or the arrow keys move it.
class ChartCanvas : public QChartView {
    Q_OBJECT

public:
    static constexpr double timesHeight = 15; // of the labels of the time, at scale 1

    explicit ChartCanvas(QWidget* parent = nullptr);

    QSize sizeHint() const override { return {240, minimumHeight()}; } // grows from there with the room, and never asks for a scroll bar

    void takeTheme(const Theme& theme);
    // The chart takes the series; they share the two axes.
    void addSeries(QAbstractSeries* series);
    void setWindow(const charts::Window& window);
    void setUnread(std::optional<raft::Time> from, const Theme& theme);
    // The time runs between these distances from the left and the right edge, so that stacked charts share one axis.
    void setFrame(double left, double right, bool showsTimes);
    void setScale(const charts::Scale& scale);
    void setLogScale(double lowest, double highest); // of durations in milliseconds, for dots alone
    int ticks() const; // of the axis of values, for which there is room
    void hideValues(); // no axis of values
    // Points without a border, so that none erases another. Later sets lie on top.
    struct Dots {
        QList<QPointF> points;
        QColor color;
        LegendItem::Shape shape = LegendItem::Shape::Dot;
    };
    void setDots(std::vector<Dots> dots);
    const std::vector<Dots>& dots() const { return m_dots; }
    QPointF placeOf(QPointF point) const; // of a dot, in the viewport
    struct Period {
        raft::Time from{}, to{};
        QString name{};
        QColor ink{};
    };
    void setFaults(std::vector<Period> faults); // They are shaded, and named where there is room.
    const std::vector<Period>& faults() const { return m_faults; }
    void setLabels(std::vector<Period> labels); // over the series
    // How often which values came, from 0 upwards, as shares: bars at the right edge, behind the dots.
    void setSpread(std::vector<double> shares, const QColor& color);
    void setInstants(raft::Time playhead, std::optional<raft::Time> hovered);
    // A range that was chosen in one of the charts: shaded in all of them.
    using Range = std::pair<raft::Time, raft::Time>;
    void setBrush(std::optional<Range> brush);
    const std::optional<Range>& brush() const { return m_brush; }
    const charts::Window& window() const { return m_window; }
    raft::Time timeAt(double x) const; // of a place in the viewport, within the window
    double xOf(raft::Time time) const;
    QRectF plot() const; // the area between the axes

Q_SIGNALS:
    void clicked(raft::Time time);
    void stepped(raft::Duration by); // with the keys
    void brushed(raft::Time from, raft::Time to); // a drag goes on; from <= to
    void brushDropped();
    void markWanted();   // with the keys: the range begins, or ends, at the playhead
    void hovered(raft::Time time, QPoint global);
    void left();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void drawBackground(QPainter* painter, const QRectF& rect) override;
    void drawForeground(QPainter* painter, const QRectF& rect) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    void placeChart();
    double yOf(double value) const;
    QRectF areaOf(const Period& period) const;

    // canvaspainting.cpp
    void drawValues(QPainter& painter) const;
    void drawTimes(QPainter& painter) const;
    void drawSpread(QPainter& painter) const;
    void drawDots(QPainter& painter) const;
    void drawNames(QPainter& painter) const;

    QValueAxis* m_times;
    QValueAxis* m_values;
    charts::Window m_window{raft::Time{}, raft::Time(1'000'000)};
    std::optional<std::pair<raft::Time, Theme>> m_unread;
    charts::Scale m_scale;
    std::vector<double> m_spread;
    QColor m_spreadColor;
    Theme m_theme;
    double m_left = 54, m_right = 14;
    bool m_showsTimes = true, m_showsValues = true;
    std::optional<std::pair<double, double>> m_decades; // the ends of a logarithmic scale
    std::vector<Dots> m_dots;
    std::vector<Period> m_faults, m_labels;
    raft::Time m_playhead{};
    std::optional<raft::Time> m_hovered;
    QColor m_playheadColor, m_hoverColor, m_focusColor;
    QColor m_brushColor;
    std::optional<Range> m_brush;
    std::optional<double> m_pressedAt; // x, while the button is held
    bool m_dragging = false;           // far enough to mean a range
    FocusFrame m_focusFrame;
};

} // namespace ui
