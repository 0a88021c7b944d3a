// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

class QBoxLayout;
class QLabel;

namespace ui {

class ChartCanvas;
class ChartLegend;
class ThemeManager;

// A chart with its title, the figures that sum it up, its legend, and what is said while there is nothing to show.
class ChartPane : public QWidget {
    Q_OBJECT

public:
    ChartPane(ThemeManager& themes, QWidget* parent = nullptr);

    ChartCanvas* canvas() const { return m_canvas; }
    ChartLegend* legend() const { return m_legend; }
    void setTitle(const QString& title);
    void setFigures(const QString& text);
    QString figures() const;
    void setEmptyText(const QString& text); // not empty: shown instead of the series
    QString emptyText() const;
    void setLow(double height); // the chart is so high at scale 1, however much room there is
    void setLeastHeight(double height); // at scale 1
    bool isLow() const { return m_isLow; }
    double leastHeight() const { return m_height; }
    void setFrame(double left, double right, bool showsTimes); // as the canvas has it

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void takeTheme();
    void placeFigures();
    void placeEmpty();

    ThemeManager& m_themes;
    QBoxLayout* m_head;
    QLabel* m_title;
    QLabel* m_figures;
    ChartCanvas* m_canvas;
    ChartLegend* m_legend;
    QLabel* m_empty;
    double m_height = 80;
    bool m_showsTimes = true;
    bool m_isLow = false;
};

} // namespace ui
