// SPDX-License-Identifier: MIT
#pragma once

#include <QTextBrowser>

#include "ui/accessible/items.h"
#include "ui/theme/theme.h"

#include <optional>
#include <vector>

namespace ui {

class ThemeManager;

// Selectable text with links, made from plain strings. QTextBrowser does not expose links to screen readers, so the
// lines that matter are also accessible items, which the arrow keys reach.
class TextView : public QTextBrowser, public accessible::Items {
    Q_OBJECT

public:
    struct Line {
        QString text;
        FontRole font = FontRole::Small;
        ColorRole color = ColorRole::Text;
        double gap = 3;  // above it
        QString value{}; // aligned to the right; two short lines with values share a row
        QString mark{};  // hangs in front of it
        QString item{};  // what a screen reader says; empty unless the line is an item
        bool isLink = false;
        bool isWide = false;                 // it never shares its row
        std::optional<std::uint64_t> term{}; // whose color replaces `color`
        int hang = 0;                        // its wrapped rest is indented by this many digits
    };

    TextView(ThemeManager& themes, QWidget* parent);

    int itemCount() const override { return static_cast<int>(m_items.size()); }
    QString itemName(int item) const override;
    QRect itemRect(int item) const override;
    bool isItemSelected(int item) const override { return item == m_current; }
    void selectItem(int item) override;
    virtual void activate(int item) = 0; // what a click or Return does

    QSize sizeHint() const override { return {440, 220}; }
    QSize minimumSizeHint() const override { return {200, 90}; }

protected:
    void setLines(std::vector<Line> lines); // keeps the scroll position and the selection
    void goToTop();
    virtual QString allText() const = 0;
    void copyText(); // the selection, or else everything

    void keyPressEvent(QKeyEvent* event) override;
    bool event(QEvent* event) override;

private:
    struct Item {
        QString name;
        int from = 0, to = 0; // positions in the document
    };

    void rebuild();
    QTextCursor rangeOf(int from, int to) const;
    void markCurrent();

    ThemeManager& m_themes;
    std::vector<Line> m_lines;
    std::vector<Item> m_items;
    int m_current = -1;
};

} // namespace ui
