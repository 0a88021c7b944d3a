// SPDX-License-Identifier: MIT
#pragma once

#include <QDockWidget>
#include <QObject>
#include <QTimer>

#include <vector>

class QMainWindow;
class QTabBar;

namespace app {

// Docks that share a place: their tab is their title, so their title bar would say it twice and is left out. What its
// buttons do, the menu of the tab does. Tabs that have no room move closer together, and then scroll, so that no word is
// cut. What is behind another tab is hidden: Qt only puts it beside the window, where the Tab key and screen readers
// still find it.
class DockTabs : public QObject {
    Q_OBJECT

public:
    explicit DockTabs(QMainWindow& window);

    void watch(QDockWidget* dock);
    void settleSoon() { m_settle.start(); } // the tabs come after the layout

    void settle();
    // The size of the dock's row of tabs at their usual spacing, or 0 if the dock has no tab.
    QSize sizeOfTabs(const QDockWidget& dock) const;
    static bool isBehind(const QDockWidget& dock) { return !dock.isHidden() && dock.widget()->isHidden(); }

Q_SIGNALS:
    void chosen(QDockWidget* dock); // by its tab, or by a command that shows it

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QDockWidget* dockOf(const QTabBar& bar, int tab) const;
    void noteChoice(int tab);
    void showMenu(const QTabBar& bar, int tab, QPoint global);

    QMainWindow& m_window;
    std::vector<QDockWidget*> m_docks;
    QTimer m_settle;
};

} // namespace app
