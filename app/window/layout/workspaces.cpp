// SPDX-License-Identifier: MIT
#include "app/window/layout/workspaces.h"

#include "app/window/common/actionbuilder.h"
#include "app/window/document/comparison.h"
#include "app/window/document/document.h"
#include "app/window/layout/earlierlayout.h"
#include "app/window/layout/presenter.h"
#include "app/window/layout/stage.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/clusterview.h"
#include "ui/events/headline.h"
#include "ui/scenarios/storypanel.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"
#include "ui/timeline/timelineview.h"

#include <QCoreApplication>
#include <QMouseEvent>
#include <QScopedValueRollback>
#include <QSettings>
#include <QStatusBar>
#include <QStringEncoder>

#include <algorithm>
#include <ranges>
#include <utility>

namespace app {

namespace {

constexpr QLatin1String workspaceSetting("window/workspace");
constexpr QLatin1String currentLayoutSetting("window/state");
constexpr QLatin1String layoutSettings("window/layouts/");
constexpr QLatin1String resizedSettings("window/resized/"); // missing for a layout of release 0.4 or earlier
constexpr QLatin1String earlierSettings("window/earlier/"); // missing up to release 0.9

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

// What has just been hidden, such as a second picture, asks for its room until the layouts around it have run.
void finishPendingLayouts()
{
    constexpr int levels = 3; // A view tells its panel, the panel its dock, and the dock the window.
    for (int level = 0; level < levels; ++level)
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
}

} // namespace

Workspaces::Workspaces(const WindowContext& context, const Presenter& presenter, const Views& views)
    : m_context(context)
    , m_window(context.window)
    , m_presenter(presenter)
    , m_toolbar(views.toolbar)
    , m_lesson(views.lesson)
    , m_timeline(views.timeline)
    , m_default(context, views.logs, views.branches)
    , m_sideView(context)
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
    connect(&context.panels.tabs(), &DockTabs::chosen, &m_fitSoon, qOverload<>(&QTimer::start));
    connect(&context.comparison, &Comparison::changed, this, &Workspaces::followMode);
    connect(&context.stage, &Stage::changed, this, &Workspaces::followStage);
    connect(&presenter, &Presenter::entering, this, &Workspaces::followMode);
    connect(&presenter, &Presenter::changed, this, &Workspaces::followMode);
    connect(&context.document, &Document::changed, this, &Workspaces::followActivity);
    arrange();
}

void Workspaces::declareWorkspaces()
{
    const ActionMenu menu(m_context.actions, "view/workspace",
                          QT_TRANSLATE_NOOP("app::actions", "Workspace"));
    const auto add = [&](Workspace workspace, Qt::Key key, const char* title, const char* description) {
        menu.action(QStringLiteral("view.workspace.") + idOf(workspace))
            .words(title, description)
            .keys({QKeySequence(Qt::ALT | key)})
            .checkedIf([this, workspace] { return shownWorkspace() == workspace; })
            .unless([this] {
                return m_presenter.isOn()         ? std::optional(tr("Leave presenter mode first."))
                    : m_context.comparison.isOn() ? std::optional(tr("Close the comparison first."))
                                                  : std::nullopt;
            })
            .does([this, workspace] { showWorkspace(workspace); });
    };
    add(Workspace::Learn, Qt::Key_1, QT_TRANSLATE_NOOP("app::actions", "Learn"),
        QT_TRANSLATE_NOOP("app::actions", "Shows a large picture with the logs or the votes."));
    add(Workspace::Faults, Qt::Key_2, QT_TRANSLATE_NOOP("app::actions", "Faults"),
        QT_TRANSLATE_NOOP("app::actions", "Shows the controls for faults, members, timers and rules."));
    add(Workspace::Analyze, Qt::Key_3, QT_TRANSLATE_NOOP("app::actions", "Analyze"),
        QT_TRANSLATE_NOOP("app::actions", "Shows the charts, beside the events and the clients' history."));
}

void Workspaces::declareToggles()
{
    const ActionMenu menu(m_context.actions, "view/docks", QT_TRANSLATE_NOOP("app::actions", "Panels"));
    for (const Panels::Panel& panel : m_context.panels.all()) {
        QDockWidget* dock = panel.dock;
        if (!dock->features().testFlag(QDockWidget::DockWidgetClosable))
            continue;
        const bool isTimeline = dock == m_context.panels.dock("time");
        const auto isShown = [this, isTimeline, dock] {
            return !dock->isHidden() && !DockTabs::isBehind(*dock) && !(isTimeline && m_timeline.isHidden());
        };
        const auto recallFromStage = [this, dock] {
            if (m_context.stage.holds(dock->objectName()))
                m_context.stage.choose(Stage::View::Cluster);
        };
        // Qt offers this action in the context menu of a panel's title.
        connect(dock->toggleViewAction(), &QAction::triggered, this, recallFromStage);
        menu.action(QStringLiteral("view.dock.") + dock->objectName())
            .title([title = panel.spec.title] { return Panels::tr(title); })
            .keys(QList<QKeySequence>(panel.spec.key.isEmpty() ? 0 : 1, panel.spec.key))
            .checkedIf(isShown)
            .does([this, isShown, isTimeline, dock, recallFromStage] {
                if (isShown()) {
                    dock->hide();
                    return;
                }
                recallFromStage();
                m_needsTimeline |= isTimeline;
                updateTimeline();
                m_context.panels.show(dock->objectName());
                Panels::focusFirstIn(*dock->widget());
            });
    }
}

void Workspaces::setTouring(bool isTouring)
{
    if (std::exchange(m_isTouring, isTouring) != isTouring)
        m_fitSoon.start();
}

void Workspaces::setAsking(bool isAsking)
{
    if (std::exchange(m_isAsking, isAsking) != isAsking && m_mode != Mode::Presenting)
        updateTask();
}

void Workspaces::setLessonLeads(bool leads)
{
    if (std::exchange(m_lessonLeads, leads) == leads)
        return;
    updateBars();
    m_fitSoon.start();
}

void Workspaces::setToolbarWithheld(bool isWithheld)
{
    if (std::exchange(m_isToolbarWithheld, isWithheld) == isWithheld)
        return;
    updateBars();
    m_fitSoon.start();
}

Workspace Workspaces::shownWorkspace() const
{
    return m_wanted.panels && !m_hasChosen ? Workspace::Learn : m_workspace;
}

void Workspaces::showWorkspace(Workspace workspace)
{
    if (workspace == shownWorkspace())
        return;
    takeUsersChanges();
    m_workspace = workspace;
    writeSettings();
    m_hasChosen = true;
    m_inActivity.reset();
    arrange();
}

void Workspaces::followActivity()
{
    WantedLayout wanted = m_context.document.activity().wantedLayout();
    const bool staysUsers = !m_wanted.isTemporary && !wanted.isTemporary;
    takeUsersChanges();
    if (wanted.isTemporary) // A crash in the activity must not lose the layout from before.
        writeSettings();
    m_wanted = std::move(wanted);
    m_hasChosen = false;
    m_inActivity.reset();
    m_needsTimeline = false;
    staysUsers ? updateTimeline() : arrange();
    followView();
    m_sideView.forgetChoice();
}

void Workspaces::followView()
{
    m_sideView.setWanted(m_context.document.activity().wantedView());
}

void Workspaces::followMode()
{
    const Mode mode = m_presenter.isOn() ? Mode::Presenting
        : m_context.comparison.isOn()    ? Mode::Comparing
                                         : Mode::Usual;
    if (mode == m_mode)
        return;
    takeUsersChanges();
    if (mode == Mode::Presenting)
        m_sizeAfterPresenting = m_window.size();
    m_mode = mode;
    arrange();
}

void Workspaces::followStage()
{
    if (m_mode != Mode::Usual || m_isArranging)
        return;
    m_sideView.setOn(false);
    showDisplaced();
    m_displaced.clear();
    displacePanels();
    updateTimeline();
    finishPendingLayouts();
    fit();
    m_sideView.setOn(shownWorkspace() == Workspace::Learn);
    m_context.panels.tabs().settleSoon();
    m_context.actions.refresh();
}

// The panel of the view on the stage is empty. In Learn, that view also gets the width of the usual side panels,
// and of a lesson's own.
void Workspaces::displacePanels()
{
    Q_ASSERT(m_displaced.empty());
    const Stage& stage = m_context.stage;
    const bool getsWidth = shownWorkspace() == Workspace::Learn && stage.shown() != Stage::View::Cluster;
    for (const Panels::Panel& panel : m_context.panels.all()) {
        const QString id = panel.dock->objectName();
        const bool isOfLesson =
            m_wanted.hidesTheRest && id != u"time" && m_wanted.panels.value_or(QStringList()).contains(id);
        const bool isAtSide =
            (id == u"logs" || id == u"votes" || id == u"legend" || isOfLesson) && !panel.dock->isFloating();
        if (!panel.dock->isHidden() && (stage.holds(id) || (getsWidth && isAtSide)))
            m_displaced.push_back({panel.dock, !DockTabs::isBehind(*panel.dock), panel.dock->size()});
    }
    for (const Displaced& panel : m_displaced) {
        if (panel.dock->isAncestorOf(m_window.focusWidget()))
            stage.middle().setFocus();
        panel.dock->hide();
    }
}

void Workspaces::showDisplaced()
{
    if (m_displaced.empty())
        return;
    for (const Displaced& panel : m_displaced)
        panel.dock->show();
    for (const Displaced& panel : m_displaced | std::views::reverse) {
        if (!panel.wasInFront)
            continue;
        panel.dock->raise();
        if (panel.dock->isFloating())
            continue;
        if (m_resized.testFlag(Qt::Horizontal))
            m_window.resizeDocks({panel.dock}, {panel.size.width()}, Qt::Horizontal);
        if (m_resized.testFlag(Qt::Vertical))
            m_window.resizeDocks({panel.dock}, {panel.size.height()}, Qt::Vertical);
    }
    finishPendingLayouts();
}

// The user edits a layout in the window itself, so it is read from there before the window shows another one.
void Workspaces::takeUsersChanges()
{
    if (m_mode != Mode::Usual)
        return;
    m_sizeAfterPresenting = {};
    Layout& layout = m_wanted.isTemporary ? m_inActivity.emplace() : m_layouts[m_workspace];
    // The panels that the stage hides belong to the layout, so they come back for as long as Qt reads it.
    std::erase_if(m_displaced, [](const Displaced& panel) { return !panel.dock->isHidden(); });
    showDisplaced();
    layout.state = m_window.saveState(Panels::layoutVersion);
    for (const Displaced& panel : m_displaced)
        panel.dock->hide();
    layout.resized.emplace(m_resized);
}

void Workspaces::save()
{
    takeUsersChanges();
    writeSettings();
}

void Workspaces::writeSettings()
{
    QSettings settings;
    settings.setValue(workspaceSetting, idOf(m_workspace));
    settings.setValue(currentLayoutSetting, m_layouts[m_workspace].state);
    for (const auto& [workspace, layout] : m_layouts) {
        settings.setValue(layoutSettings + idOf(workspace), layout.state);
        settings.setValue(earlierSettings + idOf(workspace), layout.isEarlier);
        if (layout.resized)
            settings.setValue(resizedSettings + idOf(workspace), layout.resized->toInt());
    }
}

void Workspaces::restore()
{
    QSettings settings;
    Stage::takeKeysOfFormerPanels(settings);
    // A layout that names no workspace grew out of one like Faults.
    m_workspace = settings.contains(currentLayoutSetting) ? Workspace::Faults : Workspace::Learn;
    for (const Workspace workspace : {Workspace::Learn, Workspace::Faults, Workspace::Analyze}) {
        if (settings.value(workspaceSetting).toString() == idOf(workspace))
            m_workspace = workspace;
        const QVariant resized = settings.value(resizedSettings + idOf(workspace));
        m_layouts[workspace] = {settings.value(layoutSettings + idOf(workspace)).toByteArray(),
                                resized.isValid() ? std::optional(Qt::Orientations::fromInt(resized.toUInt()))
                                                  : std::nullopt,
                                settings.value(earlierSettings + idOf(workspace), true).toBool()};
    }
    m_layouts[m_workspace].state = settings.value(currentLayoutSetting).toByteArray();
    arrange();
}

void Workspaces::reset()
{
    m_layouts[shownWorkspace()] = {};
    m_inActivity.reset();
    arrange();
    m_sideView.forgetChoice();
}

void Workspaces::arrange()
{
    const bool isPresenting = m_mode == Mode::Presenting; // The Presenter places its own panels.
    const bool isInLearn = shownWorkspace() == Workspace::Learn;
    const bool hidesTheRest = m_wanted.hidesTheRest && isInLearn;
    m_sideView.setOn(false);
    m_displaced.clear();
    {
        const QScopedValueRollback arranging(m_isArranging,
                                             true); // The panels give way to the view further down.
        m_context.stage.setWorkspace(shownWorkspace());
    }
    // A panel that is hidden with the focus in it would scroll to its next field.
    m_context.stage.middle().setFocus();
    updateBars();
    Q_EMIT shown(shownWorkspace());
    updateTimeline();
    if (!isPresenting) {
        apply(m_inActivity.value_or(hidesTheRest ? Layout() : m_layouts[shownWorkspace()]));
        const QStringList wanted =
            isInLearn && !m_inActivity ? m_wanted.panels.value_or(QStringList()) : QStringList();
        for (const Panels::Panel& panel : m_context.panels.all()) {
            const bool isTimeline = panel.dock == m_context.panels.dock("time");
            if (m_mode == Mode::Comparing && !panel.dock->isFloating()) // Two pictures need the whole width.
                panel.dock->setVisible(isTimeline);
            else if (hidesTheRest && !m_inActivity && !isTimeline)
                panel.dock->hide();
        }
        if (m_mode == Mode::Usual && wanted.contains(u"logs"))
            m_context.panels.dock("votes")->show();
        // Of panels that share a place, the first ends up in front.
        for (auto id = wanted.rbegin(); m_mode == Mode::Usual && id != wanted.rend(); ++id)
            m_context.panels.show(*id);
        m_behindTask = nullptr;
        updateTask();
        if (m_window.size() == m_sizeAfterPresenting)
            m_sizeAfterPresenting = {};
    }
    updateBars(); // A stored layout has a say about the toolbar too.
    updateTimeline();
    finishPendingLayouts();
    if (m_mode == Mode::Usual && m_context.stage.shown() != Stage::View::Cluster) {
        displacePanels();
        updateTimeline();
        finishPendingLayouts();
    }
    fit();
    m_fitSoon.start(); // Qt creates the tabs with the next layout.
    m_context.stage.middle().setFocus();
    m_sideView.setOn(isInLearn && m_mode == Mode::Usual);
    m_context.panels.tabs().settleSoon();
    m_context.actions.refresh();
}

void Workspaces::apply(const Layout& layout)
{
    const std::optional<QStringList> extras = layout.resized
        ? std::nullopt
        : extrasOfEarlierDefault(layout.state, shownWorkspace(), m_window.size(),
                                 m_context.themes.theme().scale());
    for (const Panels::Panel& panel : m_context.panels.all()) // The layout may not mention all.
        panel.dock->hide();
    finishPendingLayouts();
    if (extras || !m_window.restoreState(layout.state, Panels::layoutVersion)) {
        m_resized = {};
        m_default.apply(shownWorkspace(), extras.value_or(QStringList()));
        return;
    }
    m_resized = layout.resized.value_or(Qt::Horizontal | Qt::Vertical);
    for (const Panels::Panel& panel : m_context.panels.all()) { // Newer panels may have no place in it.
        if (m_window.dockWidgetArea(panel.dock) == Qt::NoDockWidgetArea && !panel.dock->isFloating())
            m_window.addDockWidget(Qt::RightDockWidgetArea, panel.dock);
    }
    addNewerPanel(layout, "costs", "events");
    addNewerPanel(layout, "votes", "logs");
    if (layout.isEarlier
        && shownWorkspace() == Workspace::Analyze) { // The timeline would get the charts' height.
        QDockWidget* time = m_context.panels.dock("time");
        m_window.resizeDocks({time}, {time->widget()->sizeHint().height()}, Qt::Vertical);
    }
}

// A layout of an earlier release does not name the panel, which then becomes a tab behind another one.
void Workspaces::addNewerPanel(const Layout& layout, const char* id, const char* behind)
{
    QDockWidget* dock = m_context.panels.dock(id);
    QDockWidget* front = m_context.panels.dock(behind);
    const QByteArray name = QStringEncoder(QStringEncoder::Utf16BE).encode(dock->objectName());
    if (layout.state.contains(name) || front->isFloating())
        return;
    const auto panel = std::ranges::find(m_context.panels.all(), dock, &Panels::Panel::dock);
    const bool isShown = std::ranges::contains(panel->spec.shownIn, shownWorkspace()) && !front->isHidden();
    m_window.tabifyDockWidget(front, dock);
    dock->setVisible(isShown);
}

// The task is a tab beside the legend, wherever the user has docked that.
void Workspaces::updateTask()
{
    QDockWidget* task = m_context.panels.dock("task");
    const bool isToldInBar = m_lessonLeads && m_mode == Mode::Comparing; // Two pictures need the whole width.
    if ((!m_wanted.hasTask || isToldInBar) && !m_isAsking) {
        const bool wasInFront = task->widget()->isVisible();
        task->hide();
        if (wasInFront && m_behindTask != nullptr)
            m_behindTask->raise();
        m_behindTask = nullptr;
        return;
    }
    QDockWidget* legend = m_context.panels.dock("legend");
    for (QDockWidget* tab : m_window.tabifiedDockWidgets(legend) + QList{legend}) {
        if (tab != task && tab->widget()->isVisible())
            m_behindTask = tab;
    }
    if (!legend->isFloating())
        m_window.tabifyDockWidget(legend, task);
    m_context.panels.show(task->objectName());
    m_fitSoon.start();
}

void Workspaces::updateBars()
{
    const bool isPresenting = m_mode == Mode::Presenting;
    m_window.menuWidget()->setHidden(isPresenting);
    m_toolbar.setHidden(isPresenting || m_lessonLeads || m_isToolbarWithheld);
    const bool keepsTimeline =
        !m_timeline.isHidden() && m_wanted.timeline != WantedLayout::Timeline::IfThereIsRoom;
    const bool pictureNeedsRoom = m_context.stage.shown() == Stage::View::Cluster
        && shownWorkspace() != Workspace::Analyze && !m_default.hasRoomForTabs(keepsTimeline);
    m_context.stage.setHidden(m_mode != Mode::Usual || m_isToolbarWithheld || pictureNeedsRoom);
    m_window.statusBar()->setHidden(isPresenting || m_lessonLeads);
}

// Nothing that happens in a run brings the timeline up, because that would move the nodes.
void Workspaces::updateTimeline()
{
    using enum WantedLayout::Timeline;
    const bool isInLearn = shownWorkspace() == Workspace::Learn;
    const bool isNamed = !isInLearn || m_wanted.panels.value_or(QStringList()).contains(u"time");
    const bool isWanted = m_wanted.timeline == IfThereIsRoom
        ? (isNamed || !m_lessonLeads) && m_default.hasRoomForTimeline(isNamed)
        : isNamed || (m_wanted.timeline == Always && !m_isTouring);
    const bool isShown =
        isWanted || m_needsTimeline || shownWorkspace() == Workspace::Analyze || m_mode == Mode::Presenting;
    m_timeline.setVisible(isShown);
    m_timeline.setRowsShown(!m_context.stage.showsWholeRun()); // That view shows the leaders too.
    m_timeline.parentWidget()->setMaximumHeight(isShown ? QWIDGETSIZE_MAX : 0);
}

void Workspaces::fit()
{
    if (m_mode != Mode::Presenting && m_window.size() == m_sizeAfterPresenting)
        return arrange();
    updateBars();
    m_lesson.setMostHeight(m_mode != Mode::Presenting ? m_default.roomForLesson() : 0);
    updateTimeline();
    if (m_presenter.isOn() || m_beforeDrag)
        return;
    bool& isEarlier = m_layouts[shownWorkspace()].isEarlier;
    m_default.fit(shownWorkspace(), (Qt::Horizontal | Qt::Vertical) & ~m_resized, isEarlier);
    // Once the left column has joined the right one, only the user can have moved it back.
    // A layout with dragged sizes stays as it is.
    const Panels& panels = m_context.panels;
    if (m_resized != Qt::Orientations()
        || m_window.tabifiedDockWidgets(panels.dock("logs"))
               .contains(panels.dock(shownWorkspace() == Workspace::Faults ? "faults" : "events")))
        isEarlier = false;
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
            return !m_presenter.isOn() && !std::ranges::equal(before, after, {}, length, length);
        };
        if (hasChanged(&QSize::width))
            m_resized |= Qt::Horizontal;
        else if (hasChanged(&QSize::height))
            m_resized |= Qt::Vertical;
    }
    return QObject::eventFilter(watched, event);
}

} // namespace app
