// SPDX-License-Identifier: MIT
#include "app/window/layout/docktabs.h"

#include "ui/theme/kind.h"

#include <QContextMenuEvent>
#include <QCoreApplication>
#include <QMainWindow>
#include <QMenu>
#include <QTabBar>

#include <algorithm>

namespace app {

namespace {

// Qt keeps tab bars that it does not need visible, without a size or outside the window.
void skipIfUnseen(QTabBar& bar)
{
    bar.setFocusPolicy(bar.geometry().intersects(bar.parentWidget()->rect()) ? Qt::TabFocus : Qt::NoFocus);
}

bool isCrowded(const QTabBar& bar)
{
    return bar.property("kind") == QLatin1String("crowded");
}

void setCrowded(QTabBar& bar, bool crowded)
{
    if (crowded == isCrowded(bar))
        return;
    ui::setKind(&bar, crowded ? "crowded" : "");
    QEvent change(QEvent::StyleChange); // It measures its tabs again.
    QCoreApplication::sendEvent(&bar, &change);
}

int uncrowdedWidthOf(QTabBar& bar)
{
    const bool wasCrowded = isCrowded(bar);
    setCrowded(bar, false);
    const int width = bar.sizeHint().width();
    setCrowded(bar, wasCrowded);
    return width;
}

} // namespace

DockTabs::DockTabs(QMainWindow& window) : QObject(&window), m_window(window)
{
    m_settle.setSingleShot(true);
    m_settle.setInterval(0);
    connect(&m_settle, &QTimer::timeout, this, &DockTabs::settle);
}

void DockTabs::watch(QDockWidget* dock)
{
    m_docks.push_back(dock);
    connect(dock, &QDockWidget::dockLocationChanged, this, &DockTabs::settleSoon);
    connect(dock, &QDockWidget::topLevelChanged, this, &DockTabs::settleSoon);
    connect(dock, &QDockWidget::visibilityChanged, this, &DockTabs::settleSoon);

    QSizePolicy policy = dock->widget()->sizePolicy();
    policy.setRetainSizeWhenHidden(true); // the others have as much room whichever is in front
    dock->widget()->setSizePolicy(policy);
    connect(dock, &QDockWidget::visibilityChanged, dock, [dock](bool isSeen) { dock->widget()->setVisible(isSeen || dock->isFloating()); });
    connect(dock, &QDockWidget::topLevelChanged, dock, [dock](bool isFloating) {
        if (isFloating)
            dock->widget()->show();
    });
}

void DockTabs::settle()
{
    for (QTabBar* bar : m_window.findChildren<QTabBar*>(QString(), Qt::FindDirectChildrenOnly)) {
        bar->setElideMode(Qt::ElideNone);
        bar->setUsesScrollButtons(true);
        setCrowded(*bar, uncrowdedWidthOf(*bar) > bar->width());
        skipIfUnseen(*bar);
        bar->removeEventFilter(this);
        bar->installEventFilter(this);
        connect(bar, &QTabBar::tabBarClicked, this, &DockTabs::noteChoice, Qt::UniqueConnection);
    }
    for (QDockWidget* dock : m_docks) {
        // Below the picture, height is scarce, so a title stands at the side.
        const bool isBelow = !dock->isFloating() && m_window.dockWidgetArea(dock) == Qt::BottomDockWidgetArea;
        dock->setFeatures(dock->features().setFlag(QDockWidget::DockWidgetVerticalTitleBar, isBelow));
        const QList<QDockWidget*> others = m_window.tabifiedDockWidgets(dock);
        const bool hasTab = !dock->isFloating() && !std::all_of(others.begin(), others.end(), [](const QDockWidget* other) { return other->isHidden(); });
        QWidget* former = dock->titleBarWidget();
        if (hasTab == (former != nullptr))
            continue;
        dock->setTitleBarWidget(hasTab ? new QWidget(dock) : nullptr);
        delete former;
    }
}

QSize DockTabs::sizeOfTabs(const QDockWidget& dock) const
{
    for (QTabBar* bar : m_window.findChildren<QTabBar*>(QString(), Qt::FindDirectChildrenOnly)) {
        for (int tab = 0; bar->isVisible() && tab < bar->count(); ++tab) {
            if (dockOf(*bar, tab) == &dock)
                return {uncrowdedWidthOf(*bar), bar->height()};
        }
    }
    return {0, 0};
}

QDockWidget* DockTabs::dockOf(const QTabBar& bar, int tab) const
{
    for (QDockWidget* dock : m_docks) {
        if (tab >= 0 && dock->windowTitle() == bar.tabText(tab))
            return dock;
    }
    return nullptr;
}

void DockTabs::noteChoice(int tab)
{
    Q_EMIT chosen(dockOf(*qobject_cast<QTabBar*>(sender()), tab));
}

void DockTabs::showMenu(const QTabBar& bar, int tab, QPoint global)
{
    QDockWidget* dock = dockOf(bar, tab);
    if (!dock || !dock->features().testFlag(QDockWidget::DockWidgetClosable))
        return;
    auto* menu = new QMenu(&m_window);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Detach %1").arg(dock->windowTitle()), dock, [dock] { dock->setFloating(true); });
    menu->addAction(tr("Close %1").arg(dock->windowTitle()), dock, [dock] { dock->close(); });
    menu->popup(global);
}

bool DockTabs::eventFilter(QObject* watched, QEvent* event)
{
    auto* bar = qobject_cast<QTabBar*>(watched);
    if (bar && (event->type() == QEvent::Resize || event->type() == QEvent::Move))
        skipIfUnseen(*bar);
    if (bar && event->type() == QEvent::Resize)
        settleSoon();
    const bool isArrow = event->type() == QEvent::KeyPress && QList{int{Qt::Key_Left}, int{Qt::Key_Right}}.contains(static_cast<QKeyEvent*>(event)->key());
    if (bar && (isArrow || event->type() == QEvent::Wheel)) // The bar has yet to change its tab.
        QTimer::singleShot(0, bar, [this, bar] { Q_EMIT chosen(dockOf(*bar, bar->currentIndex())); });
    if (!bar || event->type() != QEvent::ContextMenu)
        return QObject::eventFilter(watched, event);
    const auto* asked = static_cast<QContextMenuEvent*>(event);
    const bool byMouse = asked->reason() == QContextMenuEvent::Mouse;
    const int tab = byMouse ? bar->tabAt(asked->pos()) : bar->currentIndex();
    showMenu(*bar, tab, byMouse ? asked->globalPos() : bar->mapToGlobal(bar->tabRect(tab).bottomLeft()));
    return true;
}

} // namespace app
