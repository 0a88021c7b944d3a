// SPDX-License-Identifier: MIT
#include "app/window/workspaces.h"

#include "app/window/actions/actionbuilder.h"
#include "app/window/runs/clusterkeeper.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/clusterview.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"
#include "ui/timeline/timelineview.h"

#include <QLayout>
#include <QSettings>
#include <QTabBar>

#include <algorithm>
#include <utility>

namespace app {

namespace {

constexpr QLatin1String workspaceSetting("window/workspace");
constexpr QLatin1String currentLayoutSetting("window/state");
constexpr QLatin1String layoutSettings("window/layouts/");

QString idOf(Workspace workspace)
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

} // namespace

Workspaces::Workspaces(const WindowContext& context, LessonController& lessons, ui::TimelineView& timeline)
    : m_context(context)
    , m_window(context.window)
    , m_lessons(lessons)
    , m_timeline(timeline)
{
    declareWorkspaces();
    declareToggles();
    for (QDockWidget* list : {dockNamed("rules"), dockNamed("outcomes")}) {
        const auto makeRoom = [this, list] { makeRoomBelowLogs(list); };
        connect(list, &QDockWidget::visibilityChanged, this, makeRoom, Qt::QueuedConnection);
    }
    QDockWidget* diagram = dockNamed("spacetime");
    connect(diagram, &QDockWidget::visibilityChanged, this, [this, diagram] { takeRoomOfDiagram(diagram); });
    connect(&context.keeper, &ClusterKeeper::leaving, this, [this] { m_needsTimeline = false; });
    connect(&context.keeper, &ClusterKeeper::branchesChanged, this, &Workspaces::updateTimeline);
    connect(&context.session, &ui::Session::transportChanged, this, &Workspaces::updateTimeline);
    connect(&context.themes, &ui::ThemeManager::changed, this, &Workspaces::updateTimeline,
            Qt::QueuedConnection);
    connect(&lessons, &LessonController::changed, this, &Workspaces::updateTimeline);
    defaultLayout();
}

void Workspaces::declareWorkspaces()
{
    const ActionMenu menu(m_context.actions, "view/workspace",
                          QT_TRANSLATE_NOOP("app::actions", "Workspace"));
    const auto add = [&](Workspace workspace, Qt::Key key, const char* title, const char* description) {
        menu.action(QStringLiteral("view.workspace.") + idOf(workspace))
            .words(title, description)
            .keys({QKeySequence(Qt::ALT | key)})
            .checkedIf([this, workspace] { return m_workspace == workspace; })
            .unless([this] {
                return m_lessons.isPresenting() ? std::optional(tr("Leave presenter mode first."))
                                                : std::nullopt;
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

void Workspaces::declareToggles()
{
    const ActionMenu menu(m_context.actions, "view/docks", QT_TRANSLATE_NOOP("app::actions", "Panels"));
    for (const Panels::Panel& panel : m_context.panels.all()) {
        QDockWidget* dock = panel.dock;
        const bool isTimeline = dock == dockNamed("time");
        const auto isShown = [this, isTimeline, dock] {
            return !dock->isHidden() && !DockTabs::isBehind(*dock) && !(isTimeline && m_timeline.isHidden());
        };
        menu.action(QStringLiteral("view.dock.") + dock->objectName())
            .title([title = panel.spec.title] { return Panels::tr(title); })
            .keys(QList<QKeySequence>(panel.spec.key.isEmpty() ? 0 : 1, panel.spec.key))
            .checkedIf(isShown)
            .does([this, isShown, isTimeline, dock] {
                if (isShown()) {
                    dock->hide();
                    return;
                }
                if (dock->isHidden() && dock == dockNamed("spacetime"))
                    makeRoomForDiagram(dock);
                if (isTimeline)
                    revealTimeline();
                m_context.panels.show(dock->objectName());
                Panels::focusFirstIn(*dock->widget());
            });
    }
}

void Workspaces::revealTimeline()
{
    m_needsTimeline = true;
    updateTimeline();
}

void Workspaces::showWorkspace(Workspace workspace)
{
    if (workspace == m_workspace)
        return;
    save();
    m_workspace = workspace;
    applyLayout(QSettings().value(layoutSettings + idOf(workspace)).toByteArray());
}

void Workspaces::save()
{
    m_lessons.restorePanels();
    QSettings settings;
    const QByteArray state = m_window.saveState(Panels::layoutVersion);
    settings.setValue(workspaceSetting, idOf(m_workspace));
    settings.setValue(currentLayoutSetting, state);
    settings.setValue(layoutSettings + idOf(m_workspace), state);
}

void Workspaces::restore()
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

void Workspaces::applyLayout(const QByteArray& state)
{
    for (const Panels::Panel& panel : m_context.panels.all()) // The layout may not mention all.
        panel.dock->hide();
    updateTimeline();
    if (!m_window.restoreState(state, Panels::layoutVersion))
        defaultLayout();
    for (const Panels::Panel& panel : m_context.panels.all()) { // Newer panels may have no place in it.
        if (m_window.dockWidgetArea(panel.dock) == Qt::NoDockWidgetArea && !panel.dock->isFloating())
            m_window.addDockWidget(Qt::RightDockWidgetArea, panel.dock);
    }
    Q_EMIT restored();
    m_context.picture.setFocus();
    m_context.panels.tabs().settleSoon();
    m_context.actions.refresh();
}

Workspaces::Remembered Workspaces::currentLayout() const
{
    Remembered layout{m_window.saveState(Panels::layoutVersion), {}, m_needsTimeline};
    for (const Panels::Panel& panel : m_context.panels.all())
        layout.hidden << panel.dock->isHidden();
    return layout;
}

void Workspaces::holdLayout()
{
    m_held = currentLayout();
}

void Workspaces::releaseLayout(bool restores)
{
    const std::optional<Remembered> held = std::exchange(m_held, std::nullopt);
    if (restores && held)
        m_needsTimeline = held->needsTimeline;
    updateTimeline();
    if (restores && held && currentLayout().hidden == held->hidden) {
        m_timeline.parentWidget()->layout()->activate(); // It is lower without the experiment's branch.
        m_window.restoreState(held->state, Panels::layoutVersion);
        Q_EMIT restored();
        m_context.panels.tabs().settleSoon();
    }
}

// Learn shows only the transport bar until the user has a reason to move through time.
void Workspaces::updateTimeline()
{
    const ui::Session& session = m_context.session;
    m_needsTimeline |=
        session.isOpen() && !m_lessons.isOn() && (!session.hasCluster() || !session.isFollowing());
    const bool isShown = m_workspace != Workspace::Learn || m_needsTimeline || m_context.keeper.hasOutside()
        || m_lessons.wantsTimeline() || m_context.keeper.branches().size() > 1;
    if (!m_held)
        m_timeline.setVisible(isShown);
    QWidget* panel = m_timeline.parentWidget();
    // Qt draws no separator above a panel whose height is exactly fixed.
    panel->setMaximumHeight(isShown || !m_timeline.isHidden() ? QWIDGETSIZE_MAX
                                                              : panel->sizeHint().height() + 1);
}

QDockWidget* Workspaces::dockNamed(const char* id) const
{
    return m_context.panels.dock(QString::fromLatin1(id));
}

// Hidden panels get a place too, where they appear when an action or a lesson needs them.
void Workspaces::defaultLayout()
{
    using Place = PanelSpec::Place;
    const std::vector<Panels::Panel>& panels = m_context.panels.all();
    const auto stack = [&](Place place, const char* first) {
        for (const Panels::Panel& panel : panels) {
            if (panel.spec.place == place && panel.dock != dockNamed(first))
                m_window.tabifyDockWidget(dockNamed(first), panel.dock);
        }
    };
    for (const Panels::Panel& panel : panels) { // Side by side, visible panels would enlarge the window.
        panel.dock->setFloating(false);
        panel.dock->hide();
    }
    const double scale = m_context.themes.theme().scale();
    const bool isAnalyze = m_workspace == Workspace::Analyze;
    m_window.addDockWidget(Qt::LeftDockWidgetArea, dockNamed("faults"));
    m_window.addDockWidget(Qt::RightDockWidgetArea, dockNamed("logs"));
    m_window.addDockWidget(Qt::BottomDockWidgetArea, dockNamed("time"));
    const bool isLow = m_window.height() < (m_workspace == Workspace::Learn ? 640 : 760) * scale;
    if (!isLow)
        m_window.splitDockWidget(dockNamed("logs"), dockNamed("legend"), Qt::Vertical);
    stack(Place::UpperRight, "logs");
    stack(Place::LowerRight, isLow ? "logs" : "legend");
    stack(Place::Left, m_window.width() < 900 * scale ? "legend" : "faults"); // The picture needs room too.
    if (isAnalyze) {
        m_window.tabifyDockWidget(dockNamed("logs"), dockNamed("spacetime"));
    } else {
        m_window.addDockWidget(Qt::BottomDockWidgetArea, dockNamed("spacetime"));
        m_window.splitDockWidget(dockNamed("spacetime"), dockNamed("time"), Qt::Vertical);
    }

    updateTimeline();
    for (const Panels::Panel& panel : panels) {
        if (std::count(panel.spec.shownIn.begin(), panel.spec.shownIn.end(), m_workspace) > 0)
            panel.dock->show();
    }
    for (const char* id : {"spacetime", "events", isAnalyze ? "events" : "logs", "faults"}) {
        if (!dockNamed(id)->isHidden())
            dockNamed(id)->raise();
    }
    m_context.picture.setFocus();
    m_context.panels.tabs().settle();
    sizeDocks();
    m_context.panels.tabs().settleSoon(); // Qt creates the tabs with the next layout.
}

void Workspaces::sizeDocks()
{
    const auto scaled = [this](int length) {
        return static_cast<int>(m_context.themes.theme().scaled(length));
    };
    const bool isSmall = m_window.width() < 1200;
    const bool isLearn = m_workspace == Workspace::Learn;
    const bool isAnalyze = m_workspace == Workspace::Analyze;
    QDockWidget* logs = dockNamed("logs");
    QDockWidget* time = dockNamed("time");

    const int left = isSmall ? std::min(scaled(212), m_window.width() * 3 / 10) : scaled(232);
    m_window.resizeDocks({dockNamed("faults")}, {left}, Qt::Horizontal);
    const int right = isAnalyze ? m_window.width() * (isSmall ? 45 : 52) / 100
                                : std::max(isLearn ? 330 : 300, m_window.width() * 28 / 100);
    m_window.resizeDocks({logs}, {right}, Qt::Horizontal);

    const int column = std::max(400, m_window.height() - (isLearn ? 210 : 310));
    int upper = isAnalyze ? column / 2 : std::min(column * 46 / 100, scaled(275));
    if (isLearn) // The logs get up to half, as long as the whole legend fits.
        upper = std::clamp(column - scaled(300), column * 2 / 5, column / 2);
    m_window.resizeDocks({logs, dockNamed(isLearn ? "legend" : "events")}, {upper, column - upper},
                         Qt::Vertical);

    const bool namesRows =
        !isLearn && m_window.height() >= scaled(760); // Below that, the picture needs the room.
    const int rows = namesRows ? m_timeline.readableHeight() - m_timeline.minimumSizeHint().height() : 0;
    m_window.resizeDocks({time}, {time->minimumSizeHint().height() + rows}, Qt::Vertical);
}

void Workspaces::makeRoomBelowLogs(QDockWidget* panel)
{
    const QList<QTabBar*> bars = m_window.findChildren<QTabBar*>();
    if (std::any_of(bars.begin(), bars.end(),
                    [](const QTabBar* bar) { return bar->isVisible() && bar->underMouse(); }))
        return; // The tab that was just clicked stays where it is.
    constexpr int leastLogsHeight = 180;
    QDockWidget* logs = dockNamed("logs");
    const int lacking = std::min(m_window.height() / 2 - panel->height(), logs->height() - leastLogsHeight);
    if (lacking > 0 && panel->widget()->isVisible() && logs->isVisible() && logs->x() == panel->x()
        && logs->y() < panel->y())
        m_window.resizeDocks({logs, panel}, {logs->height() - lacking, panel->height() + lacking},
                             Qt::Vertical);
}

// Lanes need room: the diagram opens at a third of the window's height, as soon as it has its place, but leaves the picture
// enough; in a window too low for it, beside the events.
void Workspaces::makeRoomForDiagram(QDockWidget* diagram)
{
    const double lowest = 820 * m_context.themes.theme().scaled(1);
    if (diagram->isFloating() || m_window.dockWidgetArea(diagram) != Qt::BottomDockWidgetArea)
        return; // the person has put it elsewhere
    m_lowered.clear();
    m_heights.clear();
    for (const Panels::Panel& panel : m_context.panels.all()) {
        if (panel.dock->isHidden() || panel.dock->isFloating() || DockTabs::isBehind(*panel.dock))
            continue;
        m_lowered << panel.dock;
        m_heights << panel.dock->height();
    }
    if (m_window.height() < lowest)
        m_window.tabifyDockWidget(dockNamed("events"), diagram);
    else
        QTimer::singleShot(0, this, [this, diagram] {
            const int most = diagram->height() + m_context.picture.height()
                - static_cast<int>(m_context.themes.theme().scaled(260));
            m_window.resizeDocks({diagram},
                                 {std::min(std::max(diagram->height(), m_window.height() * 37 / 100), most)},
                                 Qt::Vertical);
        });
}

// Its height goes back to what stands above when it is closed: the timeline below it has no use for it. Qt would also share it
// out among them anew.
void Workspaces::takeRoomOfDiagram(QDockWidget* diagram)
{
    auto* time = dockNamed("time");
    if (!diagram->isHidden() || time->isHidden() || diagram->isFloating()
        || m_window.dockWidgetArea(diagram) != Qt::BottomDockWidgetArea)
        return; // also while all are being placed anew
    QTimer::singleShot(0, this, [this, time, height = time->height()] {
        m_window.resizeDocks({time}, {height}, Qt::Vertical);
        m_window.resizeDocks(std::exchange(m_lowered, {}), std::exchange(m_heights, {}), Qt::Vertical);
    });
}

} // namespace app

#include "moc_workspaces.cpp" // NOLINT(bugprone-suspicious-include)
