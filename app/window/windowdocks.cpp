// SPDX-License-Identifier: MIT
// What the window is made of.
#include "app/window/mainwindow.h"

#include "app/window/actions/actions.h"
#include "app/window/bars/topbar.h"
#include "app/window/common/actionbuilder.h"
#include "app/window/document/comparison.h"
#include "app/window/layout/showpanel.h"
#include "app/window/layout/stage.h"
#include "app/window/runs/sourceviewer.h"
#include "app/window/runs/bookmarkcontroller.h"
#include "app/window/runs/branchcontroller.h"
#include "app/window/runs/exporter.h"
#include "app/window/runs/outcomespanel.h"
#include "app/window/runs/packethand.h"
#include "app/window/scenarios/lessoncontroller.h"
#include "ui/alight/pageview.h"
#include "ui/branches/branchstrip.h"
#include "ui/charts/chartsview.h"
#include "ui/clients/clientspanel.h"
#include "ui/cluster/clusterview.h"
#include "ui/cluster/legend.h"
#include "ui/events/eventsview.h"
#include "ui/events/headline.h"
#include "ui/faults/activefaults.h"
#include "ui/faults/costspanel.h"
#include "ui/faults/faultspanel.h"
#include "ui/inspector/inspectorview.h"
#include "ui/inspector/probefacts.h"
#include "ui/logs/logsview.h"
#include "ui/machines/statepanel.h"
#include "ui/members/memberspanel.h"
#include "ui/packets/packetspanel.h"
#include "ui/rules/rulespanel.h"
#include "ui/spacetime/spacetimepanel.h"
#include "ui/timeline/timelineview.h"
#include "ui/timeline/transportbar.h"
#include "ui/tuning/tuningpanel.h"
#include "ui/votes/votesview.h"
#include "ui/why/whylink.h"
#include "ui/why/whyview.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QMessageBox>
#include <QSettings>
#include <QToolBar>

namespace app {

namespace {

// The holder stays in the panel while its view is on the stage.
QWidget* holderOf(QWidget* view)
{
    auto* holder = new QWidget;
    auto* layout = new QHBoxLayout(holder);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(view, 1);
    return holder;
}

} // namespace

void MainWindow::makeCenter()
{
    m_topBar = new TopBar(m_session, m_themes, m_actions, this);
    auto* bar = new QToolBar(this);
    bar->setObjectName(QStringLiteral("topToolBar"));
    bar->setMovable(false);
    bar->setContextMenuPolicy(Qt::PreventContextMenu);
    auto* top = new QWidget(bar); // The tour joins it.
    auto* rows = new QVBoxLayout(top);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    rows->addWidget(m_topBar);
    bar->addWidget(top);
    bar->setStyleSheet(QStringLiteral("QToolBar { padding: 0; }"));
    bar->layout()->setContentsMargins(0, 0, 0, 1);
    addToolBar(Qt::TopToolBarArea, bar);

    auto* column = new QVBoxLayout(m_center);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    Comparison* comparison = &m_branches->comparison();
    comparison->setPicture(&m_context.picture);
    auto* pictures = new QHBoxLayout;
    pictures->setSpacing(0);
    for (QWidget* picture : {static_cast<QWidget*>(&m_context.picture), comparison->otherHalf(), &m_context.stage.room()}) {
        picture->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored); // takes what the words under it leave …
        picture->setMinimumSize(150, 90);                                     // … and they leave it some; two stand side by side
        pictures->addWidget(picture, 1);
    }
    column->addWidget(&m_context.stage);
    column->addWidget(comparison);
    column->addLayout(pictures, 1);
    column->addLayout(&m_context.belowPicture);
    ui::Headline* headline = &m_context.headline;
    m_context.belowPicture.addWidget(headline);
    const QString lingers = QStringLiteral("playback/linger");
    headline->setLingers(QSettings().value(lingers, true).toBool());
    ActionBuilder(m_actions, QStringLiteral("run"), "run.linger", "hourglass")
        .words(QT_TRANSLATE_NOOP("app::actions", "Linger on key moments"),
               QT_TRANSLATE_NOOP("app::actions", "At teaching speed, waits at each election, new leader and commit until you have read the sentence."))
        .checkedIf([headline] { return headline->lingers(); })
        .does([headline, lingers] {
            headline->setLingers(!headline->lingers());
            QSettings().setValue(lingers, headline->lingers());
        });
    connect(comparison, &Comparison::changed, this, [this, comparison] { m_topBar->setStatusShown(!comparison->isOn()); });
    setCentralWidget(m_center);
    m_status->addControls(new ui::TransportBar(m_session, m_themes, m_actions, this));
}

void MainWindow::makePanels()
{
    using enum PanelSpec::Place;
    using enum Workspace;
    using Scroll = PanelSpec::Scroll;
    using raft::trace::Known;
    const auto unless = [this](Known fact, const char* notice) {
        return [this, fact, notice] { return m_session.header().knows(fact) ? QString() : tr(notice); };
    };
    auto* hand = new PacketHand(m_session, m_themes, m_actions, this);
    m_legend = new ui::Legend(m_session, m_context.picture, m_themes);
    m_logs = new ui::LogsView(m_session, m_themes);
    m_messages = new ui::SpaceTimePanel(m_session, m_themes);
    m_charts = new ui::ChartsView(m_session, m_themes);
    auto* task = new QWidget;
    task->setLayout(&m_context.task);
    m_context.task.setContentsMargins(0, 0, 0, 0);
    task->setMinimumSize(200, 90); // What it holds must not resize the panels.

    // Tabs and the keyboard follow the order of this table.
    const std::vector<PanelSpec> table{
        {"faults", QT_TRANSLATE_NOOP("app::Panels", "Faults"), new ui::FaultsPanel(m_session, m_themes), Left, Scroll::Column, {Faults}, {}, {},
         new ui::ActiveFaults(m_session, m_themes)},
        {"members", QT_TRANSLATE_NOOP("app::Panels", "Members"), new ui::MembersPanel(m_session, m_themes, m_actions), Left, Scroll::Column, {Faults}},
        {"rules", QT_TRANSLATE_NOOP("app::Panels", "Rules"), new ui::RulesPanel(m_session, m_themes), Left, Scroll::WhenLow, {Faults}, {},
         unless(Known::Rules, QT_TR_NOOP("Another program's rules are unknown and cannot be changed here."))},
        {"tuning", QT_TRANSLATE_NOOP("app::Panels", "Timers"), new ui::TuningPanel(m_session, m_themes), Left, Scroll::Column, {Faults}, {},
         unless(Known::Timers, QT_TR_NOOP("Another program's timers are unknown and cannot be changed here."))},
        {"logs", QT_TRANSLATE_NOOP("app::Panels", "Logs"), holderOf(m_logs), UpperRight, Scroll::Never, {Learn, Faults, Analyze}},
        {"votes", QT_TRANSLATE_NOOP("app::Panels", "Votes"), makeVotes(), UpperRight, Scroll::Never, {Learn, Faults}},
        {"legend", QT_TRANSLATE_NOOP("app::Panels", "Legend"), m_legend, LowerRight, Scroll::Column, {}, Qt::CTRL | Qt::Key_L},
        {"task", QT_TRANSLATE_NOOP("app::Panels", "Task"), task},
        {"costs", QT_TRANSLATE_NOOP("app::Panels", "Costs"), new ui::CostsPanel(m_session, m_themes), LowerRight, Scroll::Never, {Faults}},
        {"events", QT_TRANSLATE_NOOP("app::Panels", "Events"), new ui::EventsView(m_session, m_themes), LowerRight, Scroll::Never, {Faults, Analyze}},
        {"why", QT_TRANSLATE_NOOP("app::Panels", "Why"), new ui::WhyView(m_session, m_themes), LowerRight, Scroll::Never, {Faults, Analyze}},
        {"outcomes", QT_TRANSLATE_NOOP("app::Panels", "Outcomes"), new OutcomesPanel(m_context, m_branches->comparison())},
        {"packets", QT_TRANSLATE_NOOP("app::Panels", "Packets"), hand->panel(), LowerRight, Scroll::Column, {Faults}, Qt::CTRL | Qt::SHIFT | Qt::Key_P},
        {"clients", QT_TRANSLATE_NOOP("app::Panels", "Clients"), new ui::ClientsPanel(m_session, m_themes), RightOrLeft, Scroll::WhenLow, {Faults, Analyze}},
        {"state", QT_TRANSLATE_NOOP("app::Panels", "State"), new ui::StatePanel(m_session, m_themes), RightOrLeft, Scroll::WhenLow, {Analyze},
         Qt::CTRL | Qt::SHIFT | Qt::Key_M, unless(Known::StateMachine, QT_TR_NOOP("The state machines of this run are unknown."))},
        // Outside Analyze, it stands opposite Events and Why, because it shows what is clicked there.
        {"inspector", QT_TRANSLATE_NOOP("app::Panels", "Inspector"), new ui::InspectorView(m_session, m_themes), Left, Scroll::Never, {Analyze}},
        {"page", QT_TRANSLATE_NOOP("app::Panels", "Raft on a page"), new ui::PageView(m_session, m_themes), LowerRight, Scroll::Never, {}, Qt::CTRL | Qt::Key_P},
        {"time", QT_TRANSLATE_NOOP("app::Panels", "Timeline"), makeTimeline(), Bottom, Scroll::Never, {Learn, Faults, Analyze}},
    };
    for (const PanelSpec& spec : table)
        m_panels.add(spec);
    Stage* stage = &m_context.stage;
    stage->setUp({&m_context.picture, m_logs, m_votes, m_messages, m_charts}, m_branches->comparison());
    m_document.setStage({[stage] { return Stage::nameOf(stage->chosen()); }, [stage](const QString& name) { stage->choose(Stage::named(name)); }});

    const QString packets = QStringLiteral("packets");
    connect(hand, &PacketHand::said, this, m_context.say);
    connect(hand, &PacketHand::wanted, this, [this, packets] { m_panels.show(packets); });
    connect(hand, &PacketHand::stopped, this, [this, packets] {
        if (!m_panels.dock(packets)->isHidden()) // nobody who has put it away wants it back for that
            m_panels.show(packets);
    });
    m_panels.dock("task")->setFeatures(QDockWidget::NoDockWidgetFeatures); // It comes and goes with its activity.
    connectPanels();
}

// The links that lead from one view to another.
void MainWindow::connectPanels()
{
    ui::ClusterView* picture = &m_context.picture;
    auto* why = findChild<ui::WhyView*>();
    auto* rules = findChild<ui::RulesPanel*>();
    auto* inspector = findChild<ui::InspectorView*>();
    const auto ask = [this, why](const ui::why::Question& question) {
        askWhy(m_context);
        why->ask(question);
    };
    const auto askAbout = [this](const ui::Subject& subject) {
        m_session.select(subject);
        askWhy(m_context);
    };
    const auto showRule = [this, rules](raft::Rule rule) {
        m_panels.show(QStringLiteral("rules"));
        rules->showRule(rule);
    };
    m_whyLink = new ui::WhyLink(m_session, picture);
    picture->setLink(m_whyLink);
    picture->setLogsView(m_logs, m_votes, [this] { return m_logs->room(); });
    m_logs->setScene([picture](bool isFigure) { return picture->sceneNow(isFigure); });
    connect(picture, &ui::ClusterView::captionChanged, m_logs, &ui::LogsView::refresh);
    connect(m_whyLink, &ui::WhyLink::asked, this, ask);
    const auto askAboutStatus = [this, ask](RunStatus::Topic topic) {
        if (topic == RunStatus::Topic::Committing)
            ask(ui::why::aboutCommitting(m_session.state(), m_session.header().isOfLog()));
        else if (const auto question = ui::why::aboutSafety(m_session.state(), *m_session.trace()))
            ask(*question);
    };
    connect(&m_topBar->status(), &RunStatus::whyWanted, this, askAboutStatus);
    connect(&m_branches->comparison(), &Comparison::whyWanted, this, askAboutStatus);
    m_charts->setAxis([timeline = m_timeline]() -> std::optional<ui::ChartsView::Axis> {
        if (!timeline->isVisible())
            return std::nullopt;
        return ui::ChartsView::Axis{timeline->range().from, timeline->range().to, timeline->timeArea()};
    });
    connect(m_timeline, &ui::TimelineView::spanChanged, m_charts, &ui::ChartsView::wake);
    const auto askAboutPeriod = [this, ask](raft::Time from, raft::Time to) {
        if (m_session.playhead() < to) // Why tells what has happened by the playhead.
            m_session.seek(to);
        ask(ui::why::aboutSpan({from, to}));
    };
    connect(m_charts, &ui::ChartsView::whyWanted, this, askAboutPeriod);
    connect(&findChild<ui::EventsView*>()->list(), &ui::EventList::whyOfPeriodWanted, this, askAboutPeriod);
    connect(findChild<ui::CostsPanel*>(), &ui::CostsPanel::whyOfPeriodWanted, this,
            [ask](raft::Time from, raft::Time to) { ask(ui::why::aboutPeriod({from, to})); });
    connect(picture, &ui::ClusterView::whyWanted, this, askAbout);
    connect(m_logs, &ui::LogsView::whyWanted, this, askAbout);
    connect(m_votes, &ui::VotesView::whyWanted, this, askAbout);
    connect(inspector, &ui::InspectorView::whyWanted, this, askAbout);
    connect(&findChild<ui::EventsView*>()->list(), &ui::EventList::whyWanted, this, askAbout);
    const auto openSource = [this](raft::trace::SourceLine line) { showSource(this, m_session.header(), line); };
    connect(inspector, &ui::InspectorView::sourceRequested, this, openSource);
    connect(findChild<ui::EventsView*>(), &ui::EventsView::sourceRequested, this, openSource);
    connect(why, &ui::WhyView::ruleWanted, this, showRule);
    connect(why, &ui::WhyView::placeWanted, this, [this](std::uint64_t event) {
        if (ui::inspector::ProbeFacts().hasPath(event, *m_session.trace()))
            m_panels.show(QStringLiteral("inspector"));
    });
    connect(why, &ui::WhyView::lessonWanted, this, [this](const QString& name) { m_lessons->openScenario(name, {}); });
    connect(why, &ui::WhyView::futureWanted, this, [this](const auto& future) { m_lessons->showFuture(future); });
    connect(why, &ui::WhyView::experimentWanted, m_branches.get(), &BranchController::showExperiment);
    connect(findChild<ui::PageView*>(), &ui::PageView::ruleWanted, this, showRule);
    connect(findChild<ui::PageView*>(), &ui::PageView::harmWanted, this, [this] { m_actions.trigger(QStringLiteral("cluster.findHarm")); });
    connect(rules, &ui::RulesPanel::lessonAsked, this, [this](raft::Rule rule, bool without) { m_lessons->openLesson(rule, without); });
    connect(picture, &ui::ClusterView::opened, this, [this](const ui::Subject& subject) {
        m_session.select(subject);
        m_panels.show(QStringLiteral("inspector"));
    });
    connect(m_messages, &ui::SpaceTimePanel::menuWanted, this, &MainWindow::showInstantMenu);
    m_exporter->setViews({picture, m_messages, m_logs, m_votes, m_charts, &m_context.stage});
    connect(m_messages, &ui::SpaceTimePanel::pictureWanted, m_exporter, [this] { m_exporter->exportPicture(Stage::nameOf(Stage::View::Messages)); });
    connect(m_exporter, &Exporter::said, this, m_context.say);
    connect(m_exporter, &Exporter::failed, this, [this](const QString& title, const QString& reason) { QMessageBox::warning(this, title, reason); });
}

// In a comparison, the other run's votes stand beside them, as its picture does.
QWidget* MainWindow::makeVotes()
{
    auto* both = new QWidget;
    auto* sides = new QHBoxLayout(both);
    sides->setContentsMargins(0, 0, 0, 0);
    Comparison* comparison = &m_branches->comparison();
    m_votes = new ui::VotesView(m_session, m_themes, both);
    auto* other = new ui::VotesView(comparison->otherSession(), m_themes, both);
    other->setObjectName(QStringLiteral("otherVotes"));
    other->followPlayheadOf(m_session);
    other->hide();
    sides->addWidget(m_votes, 1);
    sides->addWidget(other, 1);
    connect(comparison, &Comparison::changed, other, [other, comparison] { other->setVisible(comparison->isOn()); });
    return both;
}

// The timeline with the branches on its scale, and in a comparison the other run's timeline beside it.
QWidget* MainWindow::makeTimeline()
{
    auto* time = new QWidget;
    auto* rows = new QVBoxLayout(time);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    m_timeline = new ui::TimelineView(m_session, m_themes, time);
    auto* strip = m_branchStrip = new ui::BranchStrip(m_session, m_themes, m_keeper.branches(), time);
    Comparison* comparison = &m_branches->comparison();
    auto* other = new ui::TimelineView(comparison->otherSession(), m_themes, time);
    other->mirror(*m_timeline);
    other->hide();
    auto* sides = new QHBoxLayout;
    for (ui::TimelineView* each : {m_timeline, other}) {
        each->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding); // equally wide, like the pictures above them
        each->setMinimumHeight(1); // Faults and branches take their room from its rows, and not from the picture.
        sides->addWidget(each, 1);
    }
    rows->addLayout(sides, 1);
    rows->addWidget(strip);
    connect(m_timeline, &ui::TimelineView::spanChanged, strip,
            [strip](raft::Time from, raft::Time to, double left, double right) { strip->setSpan({from, to, left, right}); });
    connect(m_timeline, &ui::TimelineView::menuWanted, this, &MainWindow::showInstantMenu);
    connect(m_timeline, &ui::TimelineView::bookmarkMenuWanted, this, [this](std::uint64_t id, QPoint global) { m_bookmarks->showMenu(id, global); });
    connect(strip, &ui::BranchStrip::chosen, m_branches.get(), &BranchController::goToBranch);
    connect(strip, &ui::BranchStrip::menuWanted, m_branches.get(), &BranchController::showBranchMenu);
    connect(&m_keeper, &ClusterKeeper::branchesChanged, strip, &ui::BranchStrip::refresh);
    connect(comparison, &Comparison::changed, this, [this, strip, other, comparison] {
        strip->setCompared(comparison->other(), comparison->parted());
        if (comparison->isDemonstration()) // Its branch goes away with it.
            strip->hide();
        m_timeline->setParting(comparison->parted());
        other->setParting(comparison->parted());
        other->setVisible(comparison->isOn());
        comparison->otherPicture()->setShow(m_context.picture.shown());
        m_topBar->refresh();
        m_actions.refresh();
    });
    return time;
}

void MainWindow::showInstantMenu(QPoint global)
{
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const char* id : {"time.longestOutage", "time.replayOutage", "time.luck", "time.fork", "time.bookmark", "run.playBackwards", "run.toEnd"})
        menu->addAction(m_actions.action(QString::fromLatin1(id)));
    menu->popup(global);
}

} // namespace app
