// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "ui/accessible/items.h"
#include "ui/charts/chartlegend.h"
#include "ui/charts/histogram.h"
#include "ui/theme/focusframe.h"

namespace ui {

// Draws a histogram. A click opens the longest run of a bar, or of the colored part under the pointer. With the
// keyboard, the arrows choose a bar, and Enter opens it.
class HistogramView : public QWidget, public accessible::Items {
    Q_OBJECT

public:
    explicit HistogramView(ThemeManager& themes, QWidget* parent = nullptr);

    void setHistogram(charts::Histogram histogram);
    [[nodiscard]] const charts::Histogram& histogram() const { return m_histogram; }
    [[nodiscard]] QList<LegendItem> legend() const;

    [[nodiscard]] int itemCount() const override { return static_cast<int>(m_histogram.bars.size()); }
    [[nodiscard]] QString itemName(int item) const override;
    [[nodiscard]] QRect itemRect(int item) const override { return columnOf(item).toRect(); }
    [[nodiscard]] bool isItemSelected(int item) const override { return item == m_current; }
    void selectItem(int item) override;

Q_SIGNALS:
    void runChosen(std::size_t run);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    [[nodiscard]] const charts::Histogram::Bar& barOf(int item) const
    {
        return m_histogram.bars.at(static_cast<std::size_t>(item));
    }
    [[nodiscard]] QRectF plot() const;
    [[nodiscard]] double xOf(raft::Duration length) const;
    [[nodiscard]] QRectF columnOf(int item) const;
    [[nodiscard]] QRectF partOf(int item, std::size_t terms) const;
    [[nodiscard]] int itemAt(QPointF point) const; // or -1
    void drawAxes(QPainter& painter) const;
    void drawOwn(QPainter& painter, raft::Duration own) const;

    ThemeManager& m_themes;
    charts::Histogram m_histogram;
    std::int64_t m_countStep = 1, m_highestCount = 1; // of the vertical axis
    int m_current = -1;
    FocusFrame m_focusFrame;
};

} // namespace ui
