// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "ui/logs/minimap.h"

#include <map>

namespace ui {

class Session;
class Theme;
class ThemeManager;

// The whole of all logs in a strip, and the part that is seen. A click, a drag or the keys go elsewhere.
class MinimapView : public QWidget {
    Q_OBJECT

public:
    MinimapView(Session& session, ThemeManager& themes, QWidget* parent);

    // What is seen: from the left to the right edge, in indexes, and from the first to behind the last row. Reads what is
    // new in the logs.
    struct Seen {
        double from = 1, to = 1;
        double firstRow = 0, endRow = 1;
        friend bool operator==(const Seen&, const Seen&) = default;
    };
    void show(const Seen& seen);
    const logs::Minimap& map() const { return m_map; }
    static int heightFor(const Theme& theme, std::size_t nodes);

    QSize sizeHint() const override;

Q_SIGNALS:
    void wanted(double index, double row); // both in the middle of what is to be seen
    void stepped(int pages);               // with the keys
    void endWanted(bool last);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void changeEvent(QEvent* event) override;
    bool event(QEvent* event) override;

private:
    void retranslate();
    void go(QPointF point);
    double laneHeight() const;
    void drawLane(QPainter& painter, const logs::Minimap::Lane& lane, double top, double height) const;
    void drawBookmarks(QPainter& painter);
    void drawSeen(QPainter& painter) const;

    Session& m_session;
    ThemeManager& m_themes;
    logs::Minimap m_map;
    Seen m_seen;
};

} // namespace ui
