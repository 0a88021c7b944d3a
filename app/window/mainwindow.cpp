// SPDX-License-Identifier: MIT
#include "app/window/mainwindow.h"

#include "app/window/actions/actionbuilder.h"
#include "app/window/actions/actions.h"
#include "app/window/complaint.h"
#include "app/window/modebar.h"
#include "app/window/presenter.h"
#include "app/window/runs/exporter.h"
#include "app/window/scenarios/scenariopictures.h"
#include "app/window/topbar.h"
#include "ui/actions/commandpalette.h"
#include "ui/charts/chartsview.h"
#include "ui/cluster/clusterview.h"
#include "ui/events/eventsview.h"
#include "ui/inspector/inspectorview.h"
#include "ui/logs/logsview.h"
#include "ui/narration/rules.h"
#include "ui/narration/text.h"
#include "ui/rules/rulesets.h"
#include "ui/rules/rulespanel.h"
#include "ui/theme/icons.h"
#include "ui/timeline/timelineview.h"

#include <QCloseEvent>
#include <QDockWidget>
#include <QMenuBar>
#include <QMessageBox>
#include <QScreen>
#include <QSettings>
#include <QStatusBar>
#include <QTimer>

#include <map>

namespace app {

namespace {

constexpr int usualWidth = 1440, usualHeight = 900;
constexpr QLatin1String ruleSetSetting("cluster/rules");

} // namespace

MainWindow::MainWindow(ui::ThemeManager& themes, Languages& languages, QWidget* parent)
    : QMainWindow(parent), m_themes(themes), m_languages(languages), m_actions(themes), m_keeper(m_session), m_opener(this),
      m_forker(this), m_preparing(this), m_saving(this), m_tabs(*this)
{
    setWindowTitle(QStringLiteral("Raftarium"));
    setWindowIcon(ui::applicationIcon());
    setDockOptions(AllowNestedDocks | AllowTabbedDocks | AnimatedDocks);
    setTabPosition(Qt::AllDockWidgetAreas, QTabWidget::North);
    setCorner(Qt::BottomLeftCorner, Qt::BottomDockWidgetArea);
    setCorner(Qt::BottomRightCorner, Qt::BottomDockWidgetArea);
    resize(usualWidth, usualHeight);
    declareActions();
    makeViews();
    makeMenus();
    fillPalette();
    m_status = new StatusLine(statusBar(), m_themes, this);
    retranslate();
    m_actions.attachTo(this);

    constexpr std::chrono::seconds lookForRefusals{1};
    m_refusals.start(lookForRefusals);
    connect(&m_refusals, &QTimer::timeout, this, &MainWindow::refreshRefusals);
    connect(&m_refusals, &QTimer::timeout, &m_keeper, &ClusterKeeper::watchRecording);
    const auto isStepping = [this] { return m_session.isFollowing() && m_session.isClusterPaused() && m_session.isRunning(); };
    const auto wayOut = [] { return tr("The cluster is running until the next such event. Space stops it."); };
    connect(&m_refusals, &QTimer::timeout, this, [this, isStepping, wayOut] {
        if (isStepping()) // what it goes to may never come
            say(wayOut());
    });
    connect(&m_session, &ui::Session::transportChanged, this, [this, isStepping, wayOut] {
        if (!isStepping() && m_status->said() == wayOut())
            say({});
    });
    connect(&m_session, &ui::Session::refreshed, &m_actions, &ui::ActionRegistry::refresh);
    connect(&m_session, &ui::Session::transportChanged, &m_actions, &ui::ActionRegistry::refresh);
    connect(&m_session, &ui::Session::transportChanged, &m_actions, &ui::ActionRegistry::retranslate);
    connect(&m_session, &ui::Session::selectionChanged, &m_actions, &ui::ActionRegistry::refresh);
    connect(&m_session, &ui::Session::opened, this, &MainWindow::refreshStatus);
    connect(&m_session, &ui::Session::refreshed, this, &MainWindow::showRulesOff);
    connect(&m_session, &ui::Session::refreshed, this, &MainWindow::refreshNews);
    connect(&m_session, &ui::Session::opened, this, [this] { m_requests = {}; });
    connect(&m_session, &ui::Session::commandRefused, this, [this](const QString& why) { say(why, StatusLine::Message::Problem); });
    connect(&m_session, &ui::Session::clusterFailed, this, [this](const QString& why) { say(why, StatusLine::Message::Problem); });
    connect(&m_session, &ui::Session::commandsWhileRewound, this, &MainWindow::askAboutThePast);
    connect(&m_forker, &Forker::cancelled, this, &MainWindow::goOnWithoutFork);
    connect(&m_keeper, &ClusterKeeper::leaving, &m_forker, &Forker::giveUp); // nobody waits for it any more
    connect(&m_actions, &ui::ActionRegistry::refused, this, [this](const QString&, const QString& why) { say(why); });
    connect(&m_keeper, &ClusterKeeper::changed, this, &MainWindow::refreshStatus);
    connect(&m_keeper, &ClusterKeeper::changed, &m_actions, &ui::ActionRegistry::refresh);
    connect(&m_keeper, &ClusterKeeper::recordingEnded, this, &MainWindow::recordingEnded);
    connect(&m_saving, &BackgroundWork::cancelled, this, &MainWindow::refreshStatus); // it may have been too late for that
}

MainWindow::~MainWindow()
{
    m_keeper.disconnect(this); // it says farewell when it goes, after the views
    m_keeper.disconnect(&m_actions);
    m_session.disconnect(this);
    for (QDockWidget* dock : findChildren<QDockWidget*>())
        dock->disconnect(this); // Qt hides them when it takes the window apart, and what they would tell of is gone
}

void MainWindow::declareActions()
{
    WindowDeeds deeds;
    deeds.newCluster = [this] { newCluster(); };
    deeds.openRecording = [this] { chooseRecording(); };
    deeds.scenarios = [this] { chooseScenario(); };
    deeds.experiments = [this] { showExperiments(); };
    deeds.nextCaption = [this] { m_teller->next(); };
    deeds.previousCaption = [this] { m_teller->previous(); };
    deeds.endScenario = [this] { m_teller->end(); };
    deeds.hasScenario = [this] { return m_teller && m_teller->isOn(); };
    deeds.saveCluster = [this] { saveCluster(); };
    deeds.toggleRecording = [this] { toggleRecording(); };
    deeds.exportPicture = [this] { m_exporter->exportPicture(); };
    deeds.exportFilm = [this] { m_exporter->exportFilm(); };
    deeds.exportTranscript = [this] { m_exporter->exportTranscript(); };
    deeds.exportAs = [this](const QString& format) { m_exporter->exportAs(format); };
    deeds.saveScenario = [this] { m_exporter->saveAsScenario(); };
    deeds.quit = [this] { close(); };
    deeds.append = [this] { m_topBar->append(); };
    deeds.appendStream = [this] { chooseStream(); };
    deeds.partition = [this] { choosePartition(); };
    deeds.appendAt = [this](const raft::NodeId& node) { m_topBar->appendAt(node); };
    deeds.inspect = [this](const raft::NodeId& node) {
        m_session.select(ui::NodeRef{node});
        showDock(m_inspector);
    };
    deeds.why = [this] { askWhy(m_session.selected()); };
    deeds.whyNode = [this](const raft::NodeId& node) { askWhy(ui::NodeRef{node}); };
    deeds.pinTimeout = [this](const raft::NodeId& node) { choosePin(node); };
    deeds.palette = [this] { m_palette->open(); };
    deeds.resetLayout = [this] { defaultLayout(); };
    deeds.fullScreen = [this] { isFullScreen() ? showNormal() : showFullScreen(); };
    deeds.preferences = [this] { showPreferences(); };
    deeds.shortcuts = [this] { showShortcuts(); };
    deeds.about = [this] { showAbout(); };
    deeds.whatIsThis = [this] { explainUnderPointer(); };
    deeds.searchEvents = [this] {
        showDock(m_events);
        m_events->focusSearch();
    };
    deeds.goToPanel = [this](int step) { goToPanel(step); };
    deeds.goToIndex = [this] {
        showDock(m_logs);
        m_logs->askIndex();
    };
    deeds.isRecording = [this] { return m_keeper.isRecording(); };
    deeds.isFullScreen = [this] { return isFullScreen(); };
    declareClusterActions(m_actions, m_session, deeds);
    const TimeDeeds time = timeDeeds();
    declareEditActions(m_actions, time);
    declareNodeActions(m_actions, m_session, deeds);
    declareMemberActions(m_actions, m_session);
    declareRuleSets();
    declareQuitAction(m_actions, deeds);
    declareFaultActions(m_actions, m_session, deeds);
    declareRunActions(m_actions, m_session, [this] { return m_teller ? m_teller->noViolation() : std::nullopt; });
    declareTimeActions(m_actions, m_session, time);
    declareViewActions(m_actions, deeds);
    declareWorkspaces();
    declareFilters();
    declarePictureActions();
    declareHelpActions(m_actions, deeds);
}

void MainWindow::declareRuleSets()
{
    m_ruleSet = raft::ruleSetFromString(QSettings().value(ruleSetSetting).toString().toStdString()).value_or(m_ruleSet);
    const ActionMenu menu(m_actions, "cluster/rules", QT_TRANSLATE_NOOP("app::actions", "Rule set"));
    for (const raft::RuleSet set : raft::allRuleSets) {
        menu.action(ModeBar::actionFor(set))
            .title([set] { return tr("Use %1 rules", "a rule set").arg(ui::rulesets::title(set)); })
            .description([set] { return ui::rulesets::description(set); })
            .checkedIf([this, set] { return ui::rulesets::inUse(m_session.state()) == set; })
            .unless(needsCluster(m_session))
            .does([this, set] {
                rememberRuleSet(set);
                m_rules->applyRuleSet(set);
            });
    }
}

void MainWindow::rememberRuleSet(raft::RuleSet set)
{
    m_ruleSet = set;
    QSettings().setValue(ruleSetSetting, QString::fromUtf8(raft::toString(set)));
}

void MainWindow::makeMenus()
{
    const ActionMenu menu(m_actions, "view/docks", QT_TRANSLATE_NOOP("app::actions", "Panels"));
    for (const Dock& dock : m_docks) {
        ActionBuilder action = menu.action(QStringLiteral("view.dock.") + dock.widget->objectName());
        // Those that are not there at first have a key that brings them.
        static const std::map<QString, QKeySequence> keys{{QStringLiteral("spacetime"), {Qt::CTRL | Qt::Key_T}},
                                                          {QStringLiteral("page"), {Qt::CTRL | Qt::Key_P}},
                                                          {QStringLiteral("packets"), {Qt::CTRL | Qt::SHIFT | Qt::Key_P}},
                                                          {QStringLiteral("state"), {Qt::CTRL | Qt::SHIFT | Qt::Key_M}}};
        if (const auto key = keys.find(dock.widget->objectName()); key != keys.end())
            action.keys({key->second});
        const bool isTimeline = dock.widget == dockNamed("time");
        const auto isShown = [this, isTimeline, widget = dock.widget] {
            return !widget->isHidden() && !DockTabs::isBehind(*widget) && !(isTimeline && m_timeline->isHidden());
        };
        action.title(dock.title)
            .checkedIf(isShown)
            .does([this, isShown, isTimeline, widget = dock.widget] {
                if (isShown()) {
                    widget->hide();
                    return;
                }
                if (widget->isHidden() && widget->objectName() == QLatin1String("spacetime"))
                    makeRoomForDiagram(widget);
                m_needsTimeline |= isTimeline;
                updateTimeline();
                showDock(widget->widget());
                focusFirstIn(*widget->widget());
            });
    }
    m_actions.fillMenuBar(menuBar());
    new ModeBar(m_session, m_actions, *menuBar());
}

// True timings, whatever the speed at which they are watched; and where the disks are.
void MainWindow::refreshStatus()
{
    const raft::trace::Header& header = m_session.header();
    const auto live = m_keeper.liveCluster();
    const bool isTemporary = live && live->isTemporary();
    QStringList parts;
    m_nodesTold = m_session.state().nodes.size();
    if (m_session.isOpen()) {
        parts << tr("%n nodes", nullptr, static_cast<int>(m_session.state().nodes.size()));
        if (header.mode != raft::trace::Mode::Imported) // another program's are not known
            parts << tr("link delay %1 ± %2").arg(ui::text::duration(header.delay), ui::text::duration(header.jitter))
                  << tr("disk latency %1").arg(ui::text::duration(header.diskLatency));
        if (m_session.isLab())
            parts << tr("simulated disks");
        else if (m_session.hasCluster())
            parts << (isTemporary ? tr("temporary disks") : m_session.cluster()->directory());
        if (m_keeper.isRecording())
            parts << tr("● recording to %1").arg(m_keeper.recordingPath());
    }
    m_status->setTimings(parts.join(QStringLiteral("  ·  ")));
    refreshRefusals();
    showRulesOff();
}

// A cluster without a rule that Raft needs says so in the title too.
void MainWindow::showRulesOff()
{
    const std::vector<std::string> off = ui::rulesets::neededRulesOff(m_session.state());
    const QString words = off.empty() ? QString() : tr("Rules off: %1").arg(ui::rules::titles(off));
    const QString kind = kindOfRun();
    if (!off.empty())
        setWindowTitle(tr("%n rules off · %1", "kind of cluster", static_cast<int>(off.size())).arg(kind));
    else
        setWindowTitle(kind);
    m_status->setRulesOff(words);
    if (m_session.state().nodes.size() != m_nodesTold)
        refreshStatus();
}

// Which of the two ways to run is on stands in the title all the time.
QString MainWindow::kindOfRun() const
{
    if (!m_session.isOpen())
        return QStringLiteral("Raftarium");
    if (m_session.isLab()) {
        const auto& origin = m_session.header().origin;
        return origin && origin->mode == raft::trace::Mode::Live ? tr("Lab, forked from a live run – Raftarium")
                                                                 : tr("Lab, seed %1 – Raftarium").arg(m_session.header().seed);
    }
    return m_session.hasCluster() ? tr("Live – Raftarium") : tr("Recording – Raftarium");
}

void MainWindow::refreshRefusals()
{
    m_status->setRefusals(m_session.hasCluster() ? m_session.cluster()->refusals() : raft::cluster::Refusals{});
}

void MainWindow::refreshNews()
{
    const raft::trace::ClusterState& state = m_session.state();
    m_status->setFailures(ui::faults::failuresIn(state));
    const bool isPresent = m_session.hasCluster() && m_session.isFollowing();
    m_status->setWaiting(isPresent ? m_requests.tell(state, *m_session.trace(), m_session.rate()) : QString());
}

void MainWindow::retranslate()
{
    for (const Dock& dock : m_docks)
        dock.widget->setWindowTitle(dock.title());
    m_teller->retell();
    refreshStatus();
    m_status->retranslate();
    if (m_pictures)
        m_pictures->drawAnew();
}

void MainWindow::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    QMainWindow::changeEvent(event);
}

// ------------------------------------------------------------ layout

void MainWindow::restoreLayout()
{
    QSettings settings;
    restoreGeometry(settings.value(QStringLiteral("window/geometry")).toByteArray());
    restoreWorkspace();
    m_actions.loadShortcuts(settings);
    m_picture->load(settings);
    m_logs->load(settings);
    m_charts->load(settings);
}

QSize MainWindow::firstSize() const
{
    return QSettings().contains(QStringLiteral("window/geometry")) ? QSize() : QSize(usualWidth, usualHeight).boundedTo(screen()->availableSize());
}

void MainWindow::saveLayout()
{
    QSettings settings;
    settings.setValue(QStringLiteral("window/geometry"), saveGeometry());
    saveWorkspace();
    m_actions.saveShortcuts(settings);
    m_picture->save(settings);
    m_logs->save(settings);
    m_charts->save(settings);
}

void MainWindow::closeEvent(QCloseEvent* event)
{
    if (m_saving.isBusy()) {
        event->ignore();
        say(tr("The cluster is being saved. Close the window when that has finished."));
        return;
    }
    if (m_exporter->isBusy()) {
        event->ignore();
        say(tr("An export is in progress. Wait for it or cancel it before you close the window."));
        return;
    }
    if (!m_mayClose && m_keeper.wouldLoseSomething()) {
        event->ignore();
        leaveCluster([this] {
            m_mayClose = true;
            QMetaObject::invokeMethod(this, &QWidget::close, Qt::QueuedConnection); // this event is not over yet
        });
        return;
    }
    m_presenter->leave(); // what is remembered is the window, not the stage
    saveLayout();
    m_keeper.close(); // a recording that is not complete is told of while there is somebody to read it
    event->accept();
}

} // namespace app

#include "moc_mainwindow.cpp"
