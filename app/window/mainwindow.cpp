// SPDX-License-Identifier: MIT
#include "app/window/mainwindow.h"

#include "app/window/actions/actions.h"
#include "app/window/bars/modebar.h"
#include "app/window/bars/runstatus.h"
#include "app/window/bars/topbar.h"
#include "app/window/common/extensions.h"
#include "app/window/common/startoptions.h"
#include "app/window/common/storesettings.h"
#include "app/window/document/comparison.h"
#include "app/window/layout/presenter.h"
#include "app/window/layout/presenterline.h"
#include "app/window/layout/showpanel.h"
#include "app/window/layout/stage.h"
#include "app/window/layout/viewpointcontroller.h"
#include "app/window/layout/workspaces.h"
#include "app/window/runs/bookmarkcontroller.h"
#include "app/window/runs/branchcontroller.h"
#include "app/window/runs/experimentcontroller.h"
#include "app/window/runs/exporter.h"
#include "app/window/runs/fileopener.h"
#include "app/window/runs/runcontroller.h"
#include "app/window/scenarios/exercisecommands.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "app/window/scenarios/syllabus.h"
#include "app/window/tour/tourbar.h"
#include "app/window/tour/tourcontroller.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/position/notation.h"
#include "raftcore/teaching/page/runlink.h"
#include "raftcore/scenario/moves.h"
#include "ui/actions/focuspolicy.h"
#include "ui/alight/pageview.h"
#include "ui/charts/chartsview.h"
#include "ui/cluster/clusterview.h"
#include "ui/cluster/legend.h"
#include "ui/events/eventlist.h"
#include "ui/events/eventsview.h"
#include "ui/events/headline.h"
#include "ui/faults/costspanel.h"
#include "ui/inspector/inspectorview.h"
#include "ui/logs/logsview.h"
#include "ui/rules/rulesets.h"
#include "ui/scenarios/storypanel.h"
#include "ui/theme/icons.h"
#include "ui/theme/plaintext.h"
#include "ui/why/whylink.h"
#include "ui/why/whyview.h"

#include <QClipboard>
#include <QDir>
#include <QGuiApplication>
#include <QCloseEvent>
#include <QMenuBar>
#include <QMessageBox>
#include <QSettings>
#include <QStatusBar>
#include <QVBoxLayout>

namespace app {

namespace {

constexpr int usualWidth = 1440, usualHeight = 900;

bool hasBeenHere() { return QSettings().contains(QStringLiteral("window/geometry")); }

// Empty if they are unknown.
QString timersText(const ui::Session& session)
{
    const raft::RaftTuning& timers = session.state().tuning;
    if (!session.header().knows(raft::trace::Known::Timers))
        return {};
    return MainWindow::tr("election %1 to %2 · heartbeat %3")
        .arg(ui::text::duration(timers.electionTimeoutMin), ui::text::duration(timers.electionTimeoutMax), ui::text::duration(timers.heartbeatInterval));
}

} // namespace

MainWindow::MainWindow(ui::ThemeManager& themes, Languages& languages, QWidget* parent)
    : QMainWindow(parent), m_themes(themes), m_actions(themes), m_document(&m_context, m_session, this), m_keeper(m_document.keeper()),
      m_panels(*this, m_actions),
      m_status(new StatusLine(statusBar(), themes, this)), m_exporter(new Exporter(m_session, themes, this)), m_center(new QWidget),
      m_context{*this, m_session, themes, m_actions, m_document, m_keeper, m_undo, m_panels, *new ui::ClusterView(m_session, themes, m_actions, m_center),
                *new QVBoxLayout, *new QVBoxLayout, *new Comparison(m_session, themes, m_actions, m_keeper, m_center), *new ui::Headline(m_session, themes, m_center),
                *new Stage(m_session, m_actions, m_center),
                [this](const QString& words) { m_status->say(words, StatusLine::Message::Done); },
                [this](const QString& words) { m_status->say(words, StatusLine::Message::Problem); }},
      m_undo(m_context),
      m_runs(std::make_unique<RunController>(m_context)),
      m_branches(std::make_unique<BranchController>(m_context)),
      m_bookmarks(std::make_unique<BookmarkController>(m_context))
{
    setWindowTitle(QStringLiteral("Raftarium"));
    setWindowIcon(ui::applicationIcon());
    setDockOptions(AllowNestedDocks | AllowTabbedDocks);
    setTabPosition(Qt::AllDockWidgetAreas, QTabWidget::North);
    setMenuBar(new QMenuBar(this));
    resize(usualWidth, usualHeight);

    // A view needs the actions for its buttons.
    const WindowDeeds deeds = makeDeeds();
    declareClusterActions(m_context, *m_runs, deeds);
    declareExportActions(m_actions, *m_exporter);
    declareEditActions(m_context);
    declareNodeActions(m_actions, m_session, deeds);
    declareMemberActions(m_actions, m_session);
    declareNamesAction(m_context);
    declareFaultActions(m_actions, m_session, deeds);
    declareRunActions(m_actions, m_session);
    declareTimeActions(m_context, *m_branches, *m_bookmarks);
    declareViewActions(m_context, languages, deeds);
    declarePictureActions(m_context);
    makeCenter();
    makePanels();
    m_lessons = std::make_unique<LessonController>(m_context);
    connect(m_lessons.get(), &LessonController::changed, this, [this] { m_document.setPresenting(m_lessons->isPresenting()); });
    connect(m_lessons.get(), &LessonController::toolbarChanged, this, [this, why = findChild<ui::WhyView*>(), page = findChild<ui::PageView*>()] {
        using enum ui::WhyView::Withheld;
        why->setWithheld(m_lessons->withholdsWhy() ? ForExercise : m_lessons->hasOpenQuestion() ? ForQuestion : No);
        findChild<ui::CostsPanel*>()->setWithheld(m_lessons->withholdsWhy() || m_lessons->hasOpenQuestion());
        page->setWithheld(m_lessons->hasOpenQuestion());
        m_logs->setPlain(m_lessons->isGuided());
        m_logs->setWithheld(m_lessons->withholdsAnswer() || (m_lessons->playing() && m_lessons->playing()->isPractice));
    });
    connect(m_lessons.get(), &LessonController::choicesChanged, this, [this] {
        m_context.picture.setChoices(m_lessons->choices());
        m_logs->setChoices(m_lessons->choices());
    });
    m_branches->setLessons(m_lessons.get());
    m_exporter->setLessons(m_lessons.get());
    m_experiments = std::make_unique<ExperimentController>(m_context, *m_lessons);
    connect(&findChild<ui::EventsView*>()->list(), &ui::EventList::repetitionsWanted, m_experiments.get(), &ExperimentController::askAbout);
    connect(findChild<ui::CostsPanel*>(), &ui::CostsPanel::repetitionsWanted, m_experiments.get(), &ExperimentController::askAbout);
    connect(findChild<ui::CostsPanel*>(), &ui::CostsPanel::sweepAsked, m_experiments.get(), &ExperimentController::sweep);
    m_opener = std::make_unique<FileOpener>(m_context, *m_lessons, *m_branches);
    connect(m_opener.get(), &FileOpener::recordingShown, findChild<ui::InspectorView*>(), &ui::InspectorView::addSourceFolder);
    m_addons = extensions().attach({m_context, *m_lessons, *m_opener, *m_exporter});
    declareHelpActions(m_context, deeds);
    m_tour = std::make_unique<TourController>(m_context, *m_topBar);
    m_workspaces = std::make_unique<Workspaces>(m_context, m_lessons->presenter(),
                                                Workspaces::Views{*m_topBar->parentWidget()->parentWidget(), m_lessons->bar(), *m_timeline, *m_branchStrip, *m_logs});
    connect(m_workspaces.get(), &Workspaces::shown, m_tour.get(), [this](Workspace workspace) { m_tour->setInLearn(workspace == Workspace::Learn); });
    connect(m_lessons.get(), &LessonController::viewChanged, m_workspaces.get(), &Workspaces::followView);
    connect(m_lessons.get(), &LessonController::introductionClosed, m_runs.get(), &RunController::startUsual);
    connect(m_lessons.get(), &LessonController::toolbarChanged, this, [this] {
        ExerciseCommands* commands = m_lessons->exerciseCommands();
        m_topBar->setExerciseCommands(commands, commands && commands->allowsAppend());
        m_topBar->status().setWithholdsCommit(m_lessons->withholdsAnswer());
        m_workspaces->setAsking(m_lessons->isAsking());
        m_whyLink->setSuppressed(m_lessons->isGuided() || m_lessons->keepsToKnownWords() || m_lessons->withholdsAnswer() || m_lessons->withholdsWhy());
    });
    connect(&m_document, &Document::changed, this, [this] {
        const raft::scenario::Scenario* playing = m_lessons->playing();
        const auto entry = playing && playing->exercise ? suggestedEntry(*playing) : raft::scenario::SuggestedEntry();
        m_topBar->suggestEntry(QString::fromStdString(entry.text), entry.isInGoal);
    });
    makePalette(m_context, languages, *m_lessons);
    new ui::FocusPolicy(*this, m_context.picture);
    new ViewpointController(m_context, this);
    makeMenus(m_context, *m_opener);
    auto* modes = new ModeBar(m_session, m_actions, *this);
    connect(m_lessons.get(), &LessonController::toolbarChanged, this, [this, modes] {
        modes->setLessonLeads(m_lessons->lessonLeads() || m_lessons->keepsToKnownWords());
        m_workspaces->setLessonLeads(m_lessons->lessonLeads());
        m_workspaces->setToolbarWithheld(m_lessons->keepsToKnownWords());
        showRulesOff();
    });
    connect(m_status, &StatusLine::messageChanged, &m_lessons->bar(), &ui::scenarios::StoryPanel::setNotice);
    connect(m_status, &StatusLine::messageChanged, &m_lessons->presenter().line(), &PresenterLine::setNotice);
    connect(m_tour.get(), &TourController::changed, this, [this, modes] {
        modes->setWithheld(m_tour->isWelcoming());
        m_status->setControlsWithheld(m_tour->isWelcoming());
        m_workspaces->setTouring(m_tour->isShown() && m_tour->bar().isOn());
        m_context.headline.setGivesHints(!m_tour->isShown() && !m_lessons->exerciseCommands());
        m_legend->setGrowing(m_tour->isFirstVisit());
    });
    m_actions.attachTo(this);
    connectStatus();
    refreshStatus();
}

MainWindow::~MainWindow()
{
    // Closing the run notifies views and actions, so it must happen while the controllers exist.
    m_keeper.disconnect(m_runs.get());
    m_document.close();
    m_document.disconnect();
    m_keeper.disconnect();
    m_session.disconnect();
}

WindowDeeds MainWindow::makeDeeds()
{
    WindowDeeds deeds;
    deeds.open = [this] { m_opener->choose(); };
    deeds.areFatesMarked = [this] { return m_logs != nullptr && m_logs->marksFates(); };
    deeds.openLink = [this] { openLink(QGuiApplication::clipboard()->text()); };
    deeds.copyLink = [this] { m_runs->copyLink(); };
    deeds.append = [this] {
        if (!m_lessons->isPresenting())
            return m_topBar->append();
        // The toolbar's box that chooses the node is hidden.
        const raft::trace::NodeState* leader = m_session.state().leader();
        m_topBar->appendAt(m_session.selectedNode().value_or(leader ? leader->id : raft::NodeId()));
    };
    deeds.partition = [this] { choosePartition(m_context); };
    deeds.resetLayout = [this] { m_workspaces->reset(); };
    deeds.saveLayout = [this] { saveLayout(); };
    deeds.entryOfTurn = [this] { return m_lessons ? m_lessons->entryOfTurn() : QString(); };
    deeds.appendAt = [this](const raft::NodeId& node) {
        if (const QString entry = m_lessons->entryOfTurn(); !entry.isEmpty())
            m_topBar->suggestEntry(entry, false);
        m_topBar->appendAt(node);
    };
    deeds.pinTimeout = [this](const raft::NodeId& node) { choosePin(m_context, node); };
    deeds.inspect = [this](const raft::NodeId& node) {
        m_session.select(ui::NodeRef{node});
        m_panels.show(QStringLiteral("inspector"));
    };
    deeds.whyNode = [this](const raft::NodeId& node) {
        m_session.select(ui::NodeRef{node});
        askWhy(m_context);
    };
    return deeds;
}

void MainWindow::start(const StartOptions& options)
{
    if (!options.scenario.isEmpty())
        openScenario(options.scenario, options.variant);
    else if (!options.recording.isEmpty())
        open(QStringList(options.recording) + options.moreFiles);
    else if (options.added.has_value())
        m_addons->start(options.added);
    else
        m_runs->start(options, m_tour->bar());
    if (m_tour->bar().offersStart() && !hasBeenHere() && !Syllabus::hasKeptPlace())
        m_tour->beginFirstVisit();
}

bool MainWindow::startLive(const raft::cluster::LiveOptions& options, RunController::Chosen chosen, std::function<void()> ifNot)
{
    return m_runs->startLive(options, chosen, std::move(ifNot));
}

bool MainWindow::startLab(const raft::cluster::LabOptions& options, const raft::cluster::LabCluster::Pace& pace) { return m_runs->startLab(options, pace); }
void MainWindow::open(const QStringList& paths)
{
    if (paths.size() == 1 && (raft::page::isRunLink(paths.first().toStdString()) || raft::position::textOfLink(paths.first().toStdString())))
        openLink(paths.first());
    else
        m_opener->open(paths);
}

void MainWindow::openLink(const QString& link)
{
    if (const auto logs = raft::position::textOfLink(link.toStdString())) // The window may not be shown yet.
        QMetaObject::invokeMethod(this, [this, logs] { m_lessons->askAboutLogs(QString::fromStdString(*logs)); }, Qt::QueuedConnection);
    else
        m_runs->openLink(link);
}

void MainWindow::openScenario(const QString& nameOrPath, const QString& variant) { m_lessons->openScenario(nameOrPath, variant); }

// ------------------------------------------------------------ title and status line

void MainWindow::connectStatus()
{
    constexpr std::chrono::seconds lookForRefusals{1};
    m_refusals.start(lookForRefusals);
    connect(&m_refusals, &QTimer::timeout, this, &MainWindow::refreshRefusals);
    connect(&m_refusals, &QTimer::timeout, &m_keeper, &ClusterKeeper::watchRecording);
    m_session.setObservers(monitors);
    const auto sayUntilNextCommand = [this](const QString& answer) {
        m_context.say(answer);
        const auto retract = [this, answer] { // The next command may make it untrue.
            if (m_status->said() == answer)
                m_context.say({});
        };
        connect(&m_session, &ui::Session::submitted, this, retract, Qt::SingleShotConnection);
    };
    connect(&m_session, &ui::Session::stepGivenUp, this, sayUntilNextCommand);
    connect(&m_session, &ui::Session::refreshed, &m_actions, &ui::ActionRegistry::refresh);
    connect(&m_session, &ui::Session::transportChanged, &m_actions, &ui::ActionRegistry::refresh);
    connect(&m_session, &ui::Session::transportChanged, &m_actions, &ui::ActionRegistry::retranslate);
    connect(&m_session, &ui::Session::selectionChanged, &m_actions, &ui::ActionRegistry::refresh);
    connect(&m_session, &ui::Session::opened, this, &MainWindow::refreshStatus);
    connect(&m_session, &ui::Session::refreshed, this, &MainWindow::showRulesOff);
    connect(&m_session, &ui::Session::refreshed, this, &MainWindow::refreshNews);
    connect(&m_session, &ui::Session::viewpointChanged, this, [this] {
        refreshStatus();
        refreshNews();
    });
    connect(&m_session, &ui::Session::opened, this, [this] { m_requests = {}; });
    connect(&m_session, &ui::Session::commandRefused, this, m_context.warn);
    connect(&m_session, &ui::Session::clusterFailed, this, m_context.warn);
    connect(&m_session, &ui::Session::readingFinished, this, &MainWindow::refreshStatus);
    connect(&m_session, &ui::Session::policyChanged, &m_actions, &ui::ActionRegistry::refresh);
    connect(&m_actions, &ui::ActionRegistry::refused, this, [sayUntilNextCommand](const QString&, const QString& why) { sayUntilNextCommand(why); });
    connect(&m_keeper, &ClusterKeeper::changed, this, &MainWindow::refreshStatus);
    connect(&m_document, &Document::changed, this, &MainWindow::refreshStatus);
    connect(&m_keeper, &ClusterKeeper::changed, &m_actions, &ui::ActionRegistry::refresh);
    connect(&m_keeper, &ClusterKeeper::branchesChanged, &m_actions, &ui::ActionRegistry::refresh);
    connect(&m_context.picture, &ui::ClusterView::moved, &m_actions, &ui::ActionRegistry::refresh);
    connect(m_runs.get(), &RunController::directoryChanged, this, &MainWindow::refreshStatus);
}

// True timings, whatever the speed at which they are watched; and where the disks are.
void MainWindow::refreshStatus()
{
    const raft::trace::Header& header = m_session.header();
    const auto live = m_keeper.liveCluster();
    const bool isTemporary = live && live->isTemporary();
    QStringList parts, timings;
    m_told = {m_session.shownState().nodes.size(), m_session.state().tuning};
    if (m_session.isOpen()) {
        const bool isTimed = !ui::scene::isPlayedByMoves(m_session.state());
        parts << tr("%n nodes", nullptr, static_cast<int>(m_session.shownState().nodes.size()));
        if (isTimed)
            timings << timersText(m_session);
        if (isTimed && header.knows(raft::trace::Known::Disks) && header.knows(raft::trace::Known::Faults))
            timings << tr("link delay %1 ± %2").arg(ui::text::duration(header.delay), ui::text::duration(header.jitter))
                    << tr("disk latency %1").arg(ui::text::duration(header.diskLatency));
        if (m_session.isLab() && !m_keeper.isProgramInLab())
            parts << tr("simulated disks");
        else if (m_keeper.isLive())
            parts << (isTemporary ? tr("temporary disks") : QDir::toNativeSeparators(m_session.cluster()->directory()));
        if (const std::string remark = m_session.trace()->loading().remark; !remark.empty())
            parts.prepend(QString::fromStdString(remark));
        if (m_keeper.isRecording())
            parts.prepend(tr("● recording to %1").arg(m_keeper.recordingPath()));
    }
    parts.removeAll(QString());
    m_status->setSummary(parts.join(QStringLiteral(" · ")), timings.join(u'\n'));
    m_panels.refresh();
    refreshRefusals();
    showRulesOff();
}

// A cluster without a rule that Raft needs says so in the title too.
void MainWindow::showRulesOff()
{
    const std::vector<std::string> off = ui::rulesets::neededRulesOff(m_session.state());
    const QString kind = kindOfRun();
    if (m_session.state().rules().hasChanges())
        m_document.showTitle(tr("Changed Raft · %1", "kind of cluster").arg(kind));
    else if (!off.empty())
        m_document.showTitle(tr("%n rules off · %1", "kind of cluster", static_cast<int>(off.size())).arg(kind));
    else
        m_document.showTitle(kind);
    if (m_told != std::pair(m_session.shownState().nodes.size(), m_session.state().tuning))
        refreshStatus();
}

// Which of the two ways to run is on stands in the title all the time.
QString MainWindow::kindOfRun() const
{
    if (!m_session.isOpen())
        return QStringLiteral("Raftarium");
    if (m_lessons && m_lessons->keepsToKnownWords())
        return tr("The path – Raftarium");
    if (m_session.isLab()) {
        const auto& origin = m_session.header().origin;
        return origin && origin->mode == raft::trace::Mode::Live ? tr("Lab, forked from a live run – Raftarium")
                                                                 : tr("Lab, seed %1 – Raftarium").arg(m_session.header().seed);
    }
    if (const auto* branch = m_keeper.branches().find(m_keeper.branches().current()); branch && !m_keeper.isLive())
        return tr("%1 – Raftarium", "the name of a run").arg(ui::plainWindowTitle(branch->name));
    return tr("Live – Raftarium");
}

void MainWindow::refreshRefusals()
{
    m_status->setRefusals(m_session.hasCluster() && m_session.viewpoint().isEmpty() ? m_session.cluster()->refusals() : raft::cluster::Refusals{});
}

void MainWindow::refreshNews()
{
    const raft::trace::ClusterState& state = m_session.state();
    m_status->setFailures(ui::faults::failuresIn(m_session.shownState()));
    const bool isPresent = m_session.hasCluster() && m_session.isFollowing() && m_session.viewpoint().isEmpty();
    if (m_session.isReading() && !m_session.hasCluster())
        return m_status->setWaiting(tr("Reading the recording… %1%").arg(static_cast<int>(m_session.readShare() * 100)));
    m_status->setWaiting(isPresent ? m_requests.tell(state, *m_session.trace(), m_session.rate()) : QString());
}

void MainWindow::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        m_lessons->retranslate();
        m_undo.refresh();
        m_addons->retranslate();
        m_status->retranslate();
        refreshStatus();
    }
    QMainWindow::changeEvent(event);
}

// ------------------------------------------------------------ layout

void MainWindow::restoreLayout()
{
    onSettingsFailure(this, [this] {
        if (!m_hasReportedSettings) // Each later use of the settings tries again.
            reportUnsavedSettings();
    });
    QSettings settings;
    restoreGeometry(settings.value(QStringLiteral("window/geometry")).toByteArray());
    m_workspaces->restore();
    m_actions.loadShortcuts(settings);
    m_context.picture.load(settings);
    m_logs->load(settings);
    m_charts->load(settings);
}

void MainWindow::saveLayout()
{
    QSettings settings;
    settings.setValue(QStringLiteral("window/geometry"), saveGeometry());
    m_workspaces->save();
    m_actions.saveShortcuts(settings);
    m_context.picture.save(settings);
    m_logs->save(settings);
    m_charts->save(settings);
    if (!storeSettings(settings))
        reportUnsavedSettings();
}

// The first failure also gets a dialog, because the status line is cleared by the next key, run or quit.
void MainWindow::reportUnsavedSettings()
{
    const QString text = tr("Your settings cannot be saved in %1. The disk may be full, or the file may be protected.").arg(QDir::toNativeSeparators(QSettings().fileName()));
    m_context.warn(text);
    if (std::exchange(m_hasReportedSettings, true))
        return;
    complain(text);
    QMessageBox box(QMessageBox::Warning, QStringLiteral("Raftarium"), text, QMessageBox::Ok, this);
    box.setTextFormat(Qt::PlainText);
    box.exec();
}

void MainWindow::closeEvent(QCloseEvent* event)
{
    if (m_runs->isSaving()) {
        event->ignore();
        m_context.say(tr("The cluster is being saved. Close the window when that has finished."));
        return;
    }
    if (m_exporter->isBusy()) {
        event->ignore();
        m_context.say(tr("An export is in progress. Wait for it or cancel it before you close the window."));
        return;
    }
    if (m_document.hasUnsavedWork() || m_document.isSaving()) {
        event->ignore();
        m_document.abandon([this] { QMetaObject::invokeMethod(this, &QWidget::close, Qt::QueuedConnection); }); // this event is not over yet
        return;
    }
    m_lessons->presenter().leave();
    saveLayout();
    m_document.close(); // a recording that is not complete is told of while there is somebody to read it
    event->accept();
}

} // namespace app
