// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/layout/docktabs.h"

#include <QKeySequence>
#include <QMainWindow>

#include <functional>
#include <vector>

class QLabel;

namespace ui {
class ActionRegistry;
} // namespace ui

namespace app {

enum class Workspace : std::uint8_t { Learn, Faults, Analyze };

// One row of the panel table.
struct PanelSpec {
    // In Analyze, all but the timeline are tabs of one column.
    enum class Place : std::uint8_t {
        Left,
        UpperRight,
        LowerRight,
        RightOrLeft, // LowerRight, but Left beside a task, so that both are seen
        Bottom,      // the timeline
    };
    enum class Scroll : std::uint8_t {
        Never,   // the view scrolls by itself
        Column,  // a form that is as high as its contents
        WhenLow, // the view fills the panel, and scrolls only if its minimum height does not fit
    };

    const char* id;    // saved layouts and lessons refer to it
    const char* title; // QT_TRANSLATE_NOOP("app::Panels", "…")
    QWidget* view;
    Place place = Place::LowerRight;
    Scroll scroll = Scroll::Never;
    std::vector<Workspace> shownIn = {}; // by default
    QKeySequence key = {};
    std::function<QString()> unavailable =
        {};                    // a notice that replaces the view unless it is empty; needs `scroll`
    QWidget* footer = nullptr; // stays in sight below the view; needs `scroll`
};

// The window's dockable panels.
class Panels : public QObject {
    Q_OBJECT

public:
    static constexpr int layoutVersion = 5; // of QMainWindow::saveState()

    struct Panel {
        PanelSpec spec;
        QDockWidget* dock;
        QLabel* notice;
    };

    Panels(QMainWindow& window, ui::ActionRegistry& actions);

    QDockWidget* add(PanelSpec spec); // only while the window is being constructed
    const std::vector<Panel>& all() const { return m_panels; }
    QDockWidget* dock(const QString& id) const; // null if there is none
    QDockWidget* dock(const char* id) const { return dock(QString::fromLatin1(id)); }
    void show(const QString& id);              // and brings its tab to the front
    void moveFocus(int step, QWidget& middle); // to the next or previous visible panel
    static void focusFirstIn(QWidget& panel);
    void refresh(); // titles and notices
    DockTabs& tabs() { return m_tabs; }

private:
    QMainWindow& m_window;
    ui::ActionRegistry& m_actions;
    DockTabs m_tabs;
    std::vector<Panel> m_panels;
};

} // namespace app
