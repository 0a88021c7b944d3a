// SPDX-License-Identifier: MIT
#pragma once

#include <QScrollArea>

#include <vector>

class QLabel;

namespace ui {
class Theme;
class ThemeManager;
} // namespace ui

namespace ui::scenarios {

// Prepares an area to lie over its parent, whose events it then filters. It is hidden at first.
void makeCover(QScrollArea& area);

// The lists that a lesson shows in the place of its picture, such as the rules on one page. It covers its parent.
class Sheet : public QScrollArea {
public:
    using Lists = std::vector<QStringList>; // Each begins with its heading.

    Sheet(ThemeManager& themes, QWidget& covered);

    void setLists(const Lists& lists); // It is hidden while there are none.
    static void drawOn(QPainter& painter, QSizeF size, const Lists& lists, const Theme& theme); // for a film

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void refresh();

    ThemeManager& m_themes;
    QLabel* m_text;
    Lists m_lists;
};

} // namespace ui::scenarios
