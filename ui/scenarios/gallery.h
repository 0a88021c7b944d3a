// SPDX-License-Identifier: MIT
#pragma once

#include <QAbstractScrollArea>

#include "ui/accessible/items.h"
#include "ui/scenarios/gallerygeometry.h"
#include "ui/scenarios/scenariolist.h"

class QPainter;

namespace ui {

class Theme;
class ThemeManager;

namespace scenarios {

// The scenarios as cards, in groups: a picture, the title, one line, and what the person is asked. Arrow keys go from card to
// card, Enter plays.
class Gallery : public QAbstractScrollArea, public accessible::Items {
    Q_OBJECT

public:
    Gallery(const ScenarioList& list, Previews previews, ThemeManager& themes, QWidget* parent = nullptr);

    int current() const { return m_current; } // a row of the list; −1: there is none
    void setCurrent(int row);
    void showAtTop(int row); // chooses it, and scrolls until the heading above it is the first line
    int topCard() const;     // the first one that is mostly in view
    GalleryLayout layoutNow() const;

    QSize sizeHint() const override;

    // One item a scenario.
    int itemCount() const override { return m_list.rowCount(); }
    QString itemName(int item) const override;
    QRect itemRect(int item) const override;
    bool isItemSelected(int item) const override { return item == m_current; }
    void selectItem(int item) override { setCurrent(item); }

Q_SIGNALS:
    void currentChanged(int row);
    void activated();                 // Enter, or a double click: play it
    void typed(const QString& words); // it belongs to the search

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void changeEvent(QEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    GalleryMeasures measures() const;
    double heightOfWords(int row, double width) const; // of a card
    void settle(); // the scroll bar after the contents
    int cardUnder(QPointF point) const;
    void drawHeading(QPainter& painter, const GalleryHeading& heading) const;
    void drawCard(QPainter& painter, const QRectF& card, int row) const;
    void drawBadge(QPainter& painter, const QRectF& card, const Offer& offer) const;
    void drawWords(QPainter& painter, const QRectF& room, const Offer& offer, const Preview& preview) const;

    const ScenarioList& m_list;
    Previews m_previews;
    ThemeManager& m_themes;
    mutable std::vector<double> m_heights; // of the words of each card; empty: to be measured anew
    int m_current = -1;
    int m_hovered = -1;
};

QString titleOf(Group group);
QString headingOf(const Offer& offer); // its chapter, or else its group

} // namespace scenarios
} // namespace ui
