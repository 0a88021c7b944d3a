// SPDX-License-Identifier: MIT
#pragma once

#include <QColor>
#include <QList>
#include <QString>
#include <QWidget>

#include <array>

namespace ui {

class Theme;
class ThemeManager;

// What a colour, a dash and a shape stand for.
struct LegendItem {
    enum class Shape { None, Block, Hatch, Dot, Ring, Cross, Triangle };
    QString text;
    QColor color;
    Shape shape = Shape::Block;
    Qt::PenStyle line = Qt::NoPen; // behind the shape
    double lineWidth = 1.6;
    friend bool operator==(const LegendItem&, const LegendItem&) = default;
};

void drawShape(QPainter& painter, LegendItem::Shape shape, const QRectF& box, const QColor& color);

// Curves are told apart by their dashes too.
inline constexpr std::array dashes{Qt::SolidLine, Qt::DashLine, Qt::DotLine, Qt::DashDotLine, Qt::DashDotDotLine};

// The items in rows, as many as there is room for in each.
class ChartLegend : public QWidget {
    Q_OBJECT

public:
    explicit ChartLegend(ThemeManager& themes, QWidget* parent = nullptr);

    void setItems(const QList<LegendItem>& items);
    const QList<LegendItem>& items() const { return m_items; }

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    void drawOn(QPainter& painter, double width, const Theme& theme) const; // at (0, 0)
    double heightFor(double width, const Theme& theme) const;

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void takeHeight(); // as many rows as there are at this width
    QList<QRectF> places(double width, const Theme& theme) const;
    static void drawSign(QPainter& painter, const LegendItem& item, const QRectF& area, const Theme& theme);

    ThemeManager& m_themes;
    QList<LegendItem> m_items;
};

} // namespace ui
