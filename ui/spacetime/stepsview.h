// SPDX-License-Identifier: MIT
#pragma once

#include <QAbstractScrollArea>

#include "raftcore/analysis/sequence/diagram.h"
#include "ui/accessible/items.h"
#include "ui/theme/focusframe.h"
#include "ui/theme/wheelturn.h"

namespace ui {

class Session;
class Theme;
class ThemeManager;

// Messages, by steps: it shows the sheet that the engine lays out for the playhead, and takes the pointer and the keys.
class StepsView : public QAbstractScrollArea, public accessible::Items {
    Q_OBJECT

public:
    StepsView(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    [[nodiscard]] const sequence::Sheet& sheet() const;            // as it is drawn now
    [[nodiscard]] std::pair<raft::Time, raft::Time> times() const; // that it covers
    [[nodiscard]] bool hasPlayhead() const;
    [[nodiscard]] bool hasUnfolded() const { return m_diagram.hasUnfolded(); }

    void showUpTo(raft::Time time);
    void follow();
    void foldAll();
    void zoom(int steps); // of the type; smaller type shows more steps
    void setHiddenNodes(std::vector<raft::NodeId> nodes);
    void drawOn(QPainter& painter, QSizeF size, const Theme& theme) const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

    // The sheet's items.
    [[nodiscard]] int itemCount() const override;
    [[nodiscard]] QString itemName(int item) const override;
    [[nodiscard]] QRect itemRect(int item) const override;
    [[nodiscard]] bool isItemSelected(int item) const override;
    void selectItem(int item) override;

Q_SIGNALS:
    void changed(); // the sheet
    void menuWanted(QPoint global);

protected:
    bool event(QEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    // The first click may have moved the diagram, so the second would hit something else.
    void mouseDoubleClickEvent(QMouseEvent* /*event*/) override { }
    void mouseMoveEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    [[nodiscard]] std::uint64_t horizon() const;
    [[nodiscard]] sequence::View viewOf(QSizeF size, const Theme& theme) const;
    [[nodiscard]] sequence::View viewNow() const;
    [[nodiscard]] int itemAt(QPointF point) const; // -1 if there is none
    [[nodiscard]] int cursorItem() const;          // that the keys move from, or -1
    void outdate();
    void retranslate();
    void stepTo(std::uint64_t event);
    void scrollBy(int steps);
    void turnPage(bool isForward);
    void moveCursor(bool isForward);

    Session& m_session;
    ThemeManager& m_themes;
    mutable sequence::Diagram m_diagram;
    mutable std::optional<sequence::Sheet> m_sheet; // It is laid out when it is needed.
    std::uint64_t m_furthest = 0;                   // from which a click has led the playhead away
    std::optional<sequence::EventRange> m_band;     // that the keys have reached
    int m_zoom = 0;
    WheelSteps m_wheel;
    FocusFrame m_focusFrame;
};

} // namespace ui
