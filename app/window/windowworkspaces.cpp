// SPDX-License-Identifier: MIT
// The workspaces: which panels each shows by default, and how the user has rearranged them.
#include "app/window/actions/actionbuilder.h"
#include "app/window/mainwindow.h"
#include "app/window/presenter.h"
#include "ui/cluster/clusterview.h"
#include "ui/timeline/timelineview.h"

#include <QSettings>

#include <algorithm>

namespace app {

namespace {

constexpr QLatin1String workspaceSetting("window/workspace");
constexpr QLatin1String currentLayoutSetting("window/state");
constexpr QLatin1String layoutSettings("window/layouts/");

} // namespace

QString MainWindow::idOf(Workspace workspace)
{
    switch (workspace) {
    case Workspace::Learn:
        return QStringLiteral("learn");
    case Workspace::Faults:
        return QStringLiteral("faults");
    case Workspace::Analyze:
        return QStringLiteral("analyze");
    }
    return {};
}

void MainWindow::declareWorkspaces()
{
    const ActionMenu menu(m_actions, "view/workspace", QT_TRANSLATE_NOOP("app::actions", "Workspace"));
    const auto add = [&](Workspace workspace, Qt::Key key, const char* title, const char* description) {
        menu.action(QStringLiteral("view.workspace.") + idOf(workspace))
            .words(title, description)
            .keys({QKeySequence(Qt::ALT | key)})
            .checkedIf([this, workspace] { return m_workspace == workspace; })
            .unless([this] {
                const bool presents = m_presenter && m_presenter->isOn();
                return presents ? std::optional(tr("Leave presenter mode first.")) : std::nullopt;
            })
            .does([this, workspace] { showWorkspace(workspace); });
    };
    add(Workspace::Learn, Qt::Key_1, QT_TRANSLATE_NOOP("app::actions", "Learn"),
        QT_TRANSLATE_NOOP("app::actions", "Shows a large picture with the logs and a legend."));
    add(Workspace::Faults, Qt::Key_2, QT_TRANSLATE_NOOP("app::actions", "Faults"),
        QT_TRANSLATE_NOOP("app::actions", "Shows the controls for faults, members, timers and rules."));
    add(Workspace::Analyze, Qt::Key_3, QT_TRANSLATE_NOOP("app::actions", "Analyze"),
        QT_TRANSLATE_NOOP("app::actions",
                          "Shows the events, the inspector, charts and the space-time diagram."));
}

void MainWindow::showWorkspace(Workspace workspace)
{
    if (workspace == m_workspace)
        return;
    saveWorkspace();
    m_workspace = workspace;
    applyLayout(QSettings().value(layoutSettings + idOf(workspace)).toByteArray());
}

void MainWindow::saveWorkspace()
{
    QSettings settings;
    const QByteArray state = saveState(layoutVersion);
    settings.setValue(workspaceSetting, idOf(m_workspace));
    settings.setValue(currentLayoutSetting, state);
    settings.setValue(layoutSettings + idOf(m_workspace), state);
}

void MainWindow::restoreWorkspace()
{
    const QSettings settings;
    // A layout that names no workspace grew out of one like Faults.
    m_workspace = settings.contains(currentLayoutSetting) ? Workspace::Faults : Workspace::Learn;
    for (const Workspace workspace : {Workspace::Learn, Workspace::Analyze}) {
        if (settings.value(workspaceSetting).toString() == idOf(workspace))
            m_workspace = workspace;
    }
    applyLayout(settings.value(currentLayoutSetting).toByteArray());
}

void MainWindow::applyLayout(const QByteArray& state)
{
    for (const Dock& dock : m_docks) // Panels that the layout does not mention stay hidden.
        dock.widget->hide();
    updateTimeline();
    if (!restoreState(state, layoutVersion))
        defaultLayout();
    showFirstSteps(); // The layout also records whether the tour was visible.
    m_picture->setFocus();
    m_tabs.settleSoon();
    m_actions.refresh();
}

// Learn shows only the transport bar until the user has a reason to move through time.
void MainWindow::updateTimeline()
{
    m_needsTimeline |= m_session.isOpen() && (!m_session.hasCluster() || !m_session.isFollowing());
    const bool isShown = m_workspace != Workspace::Learn || m_needsTimeline || m_teller->isOn()
        || m_presenter->isOn() || m_keeper.branches().size() > 1;
    m_timeline->setVisible(isShown);
    QWidget* panel = m_timeline->parentWidget();
    // Qt draws no separator above a panel whose height is exactly fixed.
    panel->setMaximumHeight(isShown ? QWIDGETSIZE_MAX : panel->sizeHint().height() + 1);
}

QDockWidget* MainWindow::dockNamed(const char* id) const
{
    return findChild<QDockWidget*>(QString::fromLatin1(id));
}

// Hidden panels get a place too, where they appear when an action or a lesson needs them.
void MainWindow::defaultLayout()
{
    using Ids = std::initializer_list<const char*>;
    const auto stack = [this](const char* first, Ids others) {
        for (const char* id : others)
            tabifyDockWidget(dockNamed(first), dockNamed(id));
    };
    const auto reveal = [this](Ids ids) {
        for (const char* id : ids)
            dockNamed(id)->show();
        dockNamed(*ids.begin())->raise();
    };
    for (const Dock& dock :
         m_docks) { // While they stand side by side, visible panels would enlarge the window.
        dock.widget->setFloating(false);
        dock.widget->hide();
    }
    const double scale = m_themes.theme().scale();
    addDockWidget(Qt::LeftDockWidgetArea, dockNamed("faults"));
    addDockWidget(Qt::RightDockWidgetArea, dockNamed("logs"));
    addDockWidget(Qt::BottomDockWidgetArea, dockNamed("time"));
    if (height() < (m_workspace == Workspace::Learn ? 640 : 760) * scale)
        stack("logs", {"legend"});
    else
        splitDockWidget(dockNamed("logs"), dockNamed("legend"), Qt::Vertical);
    stack("legend", {"events", "inspector", "why", "charts", "packets", "clients", "state", "rules", "page"});
    if (width() < 900 * scale) // Panels on both sides would leave no room for the picture.
        stack("legend", {"faults"});
    stack("faults", {"members", "tuning"});
    if (m_workspace == Workspace::Analyze) {
        stack("logs", {"spacetime"});
    } else {
        addDockWidget(Qt::BottomDockWidgetArea, dockNamed("spacetime"));
        splitDockWidget(dockNamed("spacetime"), dockNamed("time"), Qt::Vertical);
    }

    updateTimeline();
    reveal({"time"});
    switch (m_workspace) {
    case Workspace::Learn:
        reveal({"legend"});
        reveal({"logs"});
        break;
    case Workspace::Faults:
        reveal({"events", "why", "clients", "rules"});
        reveal({"logs"});
        reveal({"faults", "members", "tuning"});
        break;
    case Workspace::Analyze:
        reveal({"spacetime", "logs"});
        reveal({"events", "inspector", "why", "charts", "clients", "state"});
        break;
    }
    m_picture->setFocus();
    m_tabs.settle();
    sizeDocks();
    m_tabs.settleSoon(); // Qt creates the tabs with the next layout.
}

void MainWindow::sizeDocks()
{
    const auto scaled = [this](int length) { return static_cast<int>(m_themes.theme().scaled(length)); };
    const bool isSmall = width() < 1200;
    const bool isLearn = m_workspace == Workspace::Learn;
    const bool isAnalyze = m_workspace == Workspace::Analyze;
    QDockWidget* logs = dockNamed("logs");
    QDockWidget* time = dockNamed("time");

    const int left = isSmall ? std::min(scaled(212), width() * 3 / 10) : scaled(232);
    resizeDocks({dockNamed("faults")}, {left}, Qt::Horizontal);
    const int right = isAnalyze ? width() * 52 / 100 : std::max(isLearn ? 330 : 300, width() * 28 / 100);
    resizeDocks({logs}, {right}, Qt::Horizontal);

    const int column = std::max(400, height() - (isLearn ? 210 : 310));
    int upper = isAnalyze ? column / 2 : std::min(column * 46 / 100, scaled(275));
    if (isLearn) // The logs get up to half, as long as the whole legend fits.
        upper = std::clamp(column - scaled(300), column * 2 / 5, column / 2);
    resizeDocks({logs, dockNamed(isLearn ? "legend" : "events")}, {upper, column - upper}, Qt::Vertical);

    const bool namesRows = !isLearn && height() >= scaled(420);
    const int rows = namesRows ? m_timeline->readableHeight() - m_timeline->minimumSizeHint().height() : 0;
    resizeDocks({time}, {time->minimumSizeHint().height() + rows}, Qt::Vertical);
}

} // namespace app
