// SPDX-License-Identifier: MIT
#include "app/window/workspaces.h"

#include "app/window/actions/actionbuilder.h"
#include "app/window/earlierlayout.h"
#include "app/window/runs/clusterkeeper.h"
#include "app/window/runs/comparison.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/clusterview.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"
#include "ui/timeline/timelineview.h"

#include <QLayout>
#include <QMouseEvent>
#include <QSettings>

#include <algorithm>
#include <utility>

namespace app {

namespace {

constexpr QLatin1String workspaceSetting("window/workspace");
constexpr QLatin1String currentLayoutSetting("window/state");
constexpr QLatin1String layoutSettings("window/layouts/");
constexpr QLatin1String resizedSettings("window/resized/"); // missing for a layout of release 0.4 or earlier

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

Workspaces::Workspaces(const WindowContext& context, LessonController& lessons, const Comparison& comparison,
                       ui::TimelineView& timeline, const ui::LogsView& logs)
    : m_context(context)
    , m_window(context.window)
    , m_lessons(lessons)
    , m_comparison(comparison)
    , m_timeline(timeline)
    , m_default(context, logs)
{
    declareWorkspaces();
    declareToggles();
    m_fitSoon.setSingleShot(true);
    connect(&m_fitSoon, &QTimer::timeout, this, &Workspaces::fit);
    m_window.installEventFilter(this);
    connect(&context.session, &ui::Session::refreshed, this, [this, nodes = std::size_t(0)]() mutable {
        if (std::exchange(nodes, m_context.session.state().nodes.size())
            != m_context.session.state().nodes.size())
            m_fitSoon.start();
    });
    connect(&context.keeper, &ClusterKeeper::leaving, this, [this] { m_needsTimeline = false; });
    connect(&context.keeper, &ClusterKeeper::branchesChanged, this, &Workspaces::updateTimeline);
    connect(&context.session, &ui::Session::transportChanged, this, &Workspaces::updateTimeline);
    connect(&comparison, &Comparison::changed, this, &Workspaces::followComparison);
    connect(&lessons, &LessonController::changed, this, &Workspaces::followComparison);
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
                    : m_comparison.isOn()       ? std::optional(tr("Close the comparison first."))
                                                : std::nullopt;
            })
            .does([this, workspace] { showWorkspace(workspace); });
    };
    add(Workspace::Learn, Qt::Key_1, QT_TRANSLATE_NOOP("app::actions", "Learn"),
        QT_TRANSLATE_NOOP("app::actions", "Shows a large picture with the logs and a legend."));
    add(Workspace::Faults, Qt::Key_2, QT_TRANSLATE_NOOP("app::actions", "Faults"),
        QT_TRANSLATE_NOOP("app::actions", "Shows the controls for faults, members, timers and rules."));
    add(Workspace::Analyze, Qt::Key_3, QT_TRANSLATE_NOOP("app::actions", "Analyze"),
        QT_TRANSLATE_NOOP("app::actions", "Shows the space-time diagram, charts and the clients' history."));
}

void Workspaces::declareToggles()
{
    const ActionMenu menu(m_context.actions, "view/docks", QT_TRANSLATE_NOOP("app::actions", "Panels"));
    for (const Panels::Panel& panel : m_context.panels.all()) {
        QDockWidget* dock = panel.dock;
        const bool isTimeline = dock == m_context.panels.dock("time");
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
    if (m_isInLesson) // The lesson has the layout from before both.
        m_beforeComparison.clear();
    m_lessons.restorePanels();
    QSettings settings;
    const QByteArray state =
        m_beforeComparison.isEmpty() ? m_window.saveState(Panels::layoutVersion) : m_beforeComparison;
    settings.setValue(workspaceSetting, idOf(m_workspace));
    settings.setValue(currentLayoutSetting, state);
    settings.setValue(layoutSettings + idOf(m_workspace), state);
    settings.setValue(resizedSettings + idOf(m_workspace), m_resized.toInt());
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
    const QVariant resized = QSettings().value(resizedSettings + idOf(m_workspace));
    const std::optional<QStringList> extras = resized.isValid()
        ? std::nullopt
        : extrasOfEarlierDefault(state, m_workspace, m_window.size(), m_context.themes.theme().scale());
    for (const Panels::Panel& panel : m_context.panels.all()) // The layout may not mention all.
        panel.dock->hide();
    if (extras || !m_window.restoreState(state, Panels::layoutVersion)) {
        defaultLayout(extras.value_or(QStringList()));
        return;
    }
    m_resized =
        resized.isValid() ? Qt::Orientations::fromInt(resized.toUInt()) : Qt::Horizontal | Qt::Vertical;
    m_beforeComparison.clear();
    for (const Panels::Panel& panel : m_context.panels.all()) { // Newer panels may have no place in it.
        if (m_window.dockWidgetArea(panel.dock) == Qt::NoDockWidgetArea && !panel.dock->isFloating())
            m_window.addDockWidget(Qt::RightDockWidgetArea, panel.dock);
    }
    settle();
}

void Workspaces::defaultLayout(const QStringList& extraPanels)
{
    m_resized = {};
    m_beforeComparison.clear();
    m_default.apply(m_workspace, extraPanels);
    settle();
}

void Workspaces::settle()
{
    Q_EMIT shown(m_workspace);
    fit();
    m_fitSoon.start(); // Qt creates the tabs with the next layout.
    m_context.picture.setFocus();
    m_context.panels.tabs().settleSoon();
    m_context.actions.refresh();
}

// Two pictures need the whole width, so a comparison closes all panels but the timeline until it ends.
void Workspaces::followComparison()
{
    if (std::exchange(m_isInLesson, m_lessons.isOn()) != m_lessons.isOn())
        m_beforeComparison.clear(); // The lesson has opened or closed panels of its own.
    if (!m_lessons.isPresenting()
        && std::exchange(m_isComparing, m_comparison.isOn()) != m_comparison.isOn()) {
        if (m_isComparing) {
            m_beforeComparison = m_window.saveState(Panels::layoutVersion);
            for (const Panels::Panel& panel : m_context.panels.all()) {
                if (!panel.dock->isFloating())
                    panel.dock->setVisible(panel.dock == m_context.panels.dock("time"));
            }
        } else if (!m_beforeComparison.isEmpty()) {
            m_window.centralWidget()
                ->layout()
                ->activate(); // Otherwise it still asks for two pictures' width.
            m_window.restoreState(std::exchange(m_beforeComparison, {}), Panels::layoutVersion);
        }
        settle();
    }
    updateTimeline();
}

void Workspaces::beginDemonstration()
{
    m_neededTimeline = m_needsTimeline;
}

void Workspaces::endDemonstration(bool hasReturned)
{
    if (hasReturned)
        m_needsTimeline = m_neededTimeline;
    updateTimeline();
}

// Learn shows no timeline until the user has a reason to move through time.
void Workspaces::updateTimeline()
{
    const ui::Session& session = m_context.session;
    m_needsTimeline |=
        session.isOpen() && !m_lessons.isOn() && (!session.hasCluster() || !session.isFollowing());
    const bool isShown = m_workspace != Workspace::Learn || m_needsTimeline || m_context.keeper.hasOutside()
        || m_lessons.wantsTimeline() || m_context.keeper.branches().size() > 1;
    const QDockWidget* diagram = m_context.panels.dock("spacetime");
    m_timeline.setVisible(isShown);
    m_timeline.setRowsShown(m_isComparing || diagram->isHidden() || diagram->isFloating()
                            || DockTabs::isBehind(*diagram));
    m_timeline.parentWidget()->setMaximumHeight(isShown ? QWIDGETSIZE_MAX : 0);
}

void Workspaces::fit()
{
    updateTimeline();
    if (!m_lessons.isPresenting() && !m_beforeDrag)
        m_default.fit(m_workspace, (Qt::Horizontal | Qt::Vertical) & ~m_resized);
}

QList<QSize> Workspaces::panelSizes() const
{
    QList<QSize> sizes;
    for (const Panels::Panel& panel : m_context.panels.all())
        sizes << (panel.dock->isHidden() ? QSize() : panel.dock->size());
    return sizes;
}

bool Workspaces::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest
        || event->type() == QEvent::Show) {
        m_fitSoon.start();
    } else if (event->type() == QEvent::MouseButtonPress) {
        if (m_window.isSeparator(static_cast<QMouseEvent*>(event)->position().toPoint()))
            m_beforeDrag = panelSizes();
    } else if (event->type() == QEvent::MouseButtonRelease && m_beforeDrag) {
        const QList<QSize> before = *std::exchange(m_beforeDrag, std::nullopt), after = panelSizes();
        const auto hasChanged = [&](int (QSize::*length)() const) {
            return !m_lessons.isPresenting() && !std::ranges::equal(before, after, {}, length, length);
        };
        if (hasChanged(&QSize::width))
            m_resized |= Qt::Horizontal;
        else if (hasChanged(&QSize::height))
            m_resized |= Qt::Vertical;
    }
    return QObject::eventFilter(watched, event);
}

} // namespace app

#include "moc_workspaces.cpp" // NOLINT(bugprone-suspicious-include)
