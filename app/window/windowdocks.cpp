// SPDX-License-Identifier: MIT
// What the window is made of.
#include "app/window/mainwindow.h"

#include "app/window/packethand.h"
#include "app/window/presenter.h"
#include "app/window/runs/comparison.h"
#include "app/window/runs/exporter.h"
#include "app/window/topbar.h"
#include "ui/actions/commandpalette.h"
#include "ui/actions/focuspolicy.h"
#include "ui/alight/pageview.h"
#include "ui/branches/branchstrip.h"
#include "ui/charts/chartsview.h"
#include "ui/clients/clientspanel.h"
#include "ui/cluster/clusterview.h"
#include "ui/cluster/legend.h"
#include "ui/events/eventsview.h"
#include "ui/events/headline.h"
#include "ui/faults/faultspanel.h"
#include "ui/inspector/inspectorview.h"
#include "ui/logs/logsview.h"
#include "ui/machines/statepanel.h"
#include "ui/members/memberspanel.h"
#include "ui/packets/packetspanel.h"
#include "ui/rules/rulespanel.h"
#include "ui/spacetime/spacetimepanel.h"
#include "ui/timeline/timelineview.h"
#include "ui/timeline/transportbar.h"
#include "ui/tuning/tuningpanel.h"
#include "ui/why/whyview.h"

#include <QDockWidget>
#include <QHBoxLayout>
#include <QEvent>
#include <QMessageBox>
#include <QScrollArea>
#include <QScrollBar>
#include <QToolBar>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace app {

namespace {

// Scrolls up and down only: it is as wide as its contents need, also when the type has become larger.
class Column : public QScrollArea {
public:
    Column(QWidget* content, QWidget* parent) : QScrollArea(parent)
    {
        setFrameShape(QFrame::NoFrame);
        setWidgetResizable(true);
        setFocusPolicy(Qt::NoFocus); // it scrolls along with the focus inside
        setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        setWidget(content);
    }
    QSize minimumSizeHint() const override
    {
        return {widget()->minimumSizeHint().width() + verticalScrollBar()->sizeHint().width(), 60};
    }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override
    {
        if (watched == widget() && event->type() == QEvent::LayoutRequest)
            updateGeometry();
        return QScrollArea::eventFilter(watched, event);
    }
};

// For a panel that fills its room and has lists of its own: scrolls only where not even its least height is there, which
// would else make the whole window higher than the screen when the type is large.
class Shallow : public Column {
public:
    Shallow(QWidget* content, QWidget* parent) : Column(content, parent) { setWidgetResizable(false); }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override
    {
        if (watched == widget() && event->type() == QEvent::LayoutRequest)
            fit();
        return Column::eventFilter(watched, event);
    }
    void resizeEvent(QResizeEvent* event) override
    {
        Column::resizeEvent(event);
        fit();
    }

private:
    void fit() { widget()->resize(viewport()->width(), std::max(viewport()->height(), widget()->minimumSizeHint().height())); }
};

// A detached panel is a window of its own: keys that nothing in it took end here, not at the main window.
class Panel : public QDockWidget {
public:
    // `actions` tells, as a filter of events, which keys belong to the widget with the focus and which to the program.
    Panel(QObject& actions, QWidget* parent) : QDockWidget(parent), m_actions(actions) {}

protected:
    bool event(QEvent* event) override
    {
        const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
        return (isFloating() && isKey && m_actions.eventFilter(this, event)) || QDockWidget::event(event);
    }

private:
    QObject& m_actions;
};

} // namespace

void MainWindow::makeViews()
{
    m_topBar = new TopBar(m_session, m_themes, m_actions, this);
    auto* bar = new QToolBar(this);
    bar->setObjectName(QStringLiteral("topToolBar"));
    bar->setMovable(false);
    bar->setContextMenuPolicy(Qt::PreventContextMenu);
    bar->addWidget(m_topBar);
    addToolBar(Qt::TopToolBarArea, bar);

    auto* centre = new QWidget(this);
    auto* column = new QVBoxLayout(centre);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    m_picture = new ui::ClusterView(m_session, m_themes, m_actions, centre);
    connect(m_picture, &ui::ClusterView::moved, this, [this] { m_movedIn.push_back(m_keeper.branches().current()); });
    connect(m_picture, &ui::ClusterView::moved, &m_actions, &ui::ActionRegistry::refresh);
    m_comparison = new Comparison(m_session, m_themes, m_actions, m_keeper, centre);
    m_comparison->setPicture(m_picture);
    auto* pictures = new QHBoxLayout;
    pictures->setSpacing(0);
    for (QWidget* picture : {static_cast<QWidget*>(m_picture), m_comparison->otherHalf()}) {
        picture->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored); // takes what the words under it leave …
        picture->setMinimumSize(150, 90);                                     // … and they leave it some; two stand side by side
        pictures->addWidget(picture, 1);
    }
    column->addWidget(m_comparison);
    column->addLayout(pictures, 1);
    makeStory(centre);
    column->addWidget(m_story);
    m_headline = new ui::Headline(m_session, m_themes, centre);
    column->addWidget(m_headline);
    setCentralWidget(centre);

    auto* faults = new ui::FaultsPanel(m_session, m_themes, m_actions, this);
    addDock("faults", [] { return tr("Faults"); }, new Column(faults, this), Qt::LeftDockWidgetArea);
    makeFirstSteps(faults);
    m_logs = new ui::LogsView(m_session, m_themes, this);
    connect(m_logs, &ui::LogsView::whyWanted, this, &MainWindow::askWhy);
    addDock("logs", [] { return tr("Logs"); }, m_logs, Qt::RightDockWidgetArea);
    addDock("legend", [] { return tr("Legend"); }, new Column(new ui::Legend(m_themes, this), this), Qt::RightDockWidgetArea);
    m_inspector = new ui::InspectorView(m_session, m_themes, this);
    addDock("inspector", [] { return tr("Inspector"); }, m_inspector, Qt::RightDockWidgetArea);
    m_events = new ui::EventsView(m_session, m_themes, this);
    addDock("events", [] { return tr("Events"); }, m_events, Qt::RightDockWidgetArea);
    m_why = new ui::WhyView(m_session, m_themes, this);
    addDock("why", [] { return tr("Why"); }, m_why, Qt::RightDockWidgetArea);
    m_charts = new ui::ChartsView(m_session, m_themes, this);
    addDock("charts", [] { return tr("Charts"); }, m_charts, Qt::RightDockWidgetArea);

    addDock("members", [] { return tr("Members"); }, new Column(new ui::MembersPanel(m_session, m_themes, m_actions, this), this), Qt::LeftDockWidgetArea);
    addDock("tuning", [] { return tr("Timers"); }, new Column(new ui::TuningPanel(m_session, m_themes, this), this), Qt::LeftDockWidgetArea);
    addDock("clients", [] { return tr("Clients"); }, new Shallow(new ui::ClientsPanel(m_session, m_themes, this), this), Qt::RightDockWidgetArea);
    auto* hand = new PacketHand(m_session, m_themes, m_actions, this);
    auto* packets = addDock("packets", [] { return tr("Packets"); }, new Column(hand->panel(), this), Qt::RightDockWidgetArea);
    connect(hand, &PacketHand::said, this, [this](const QString& words) { say(words); });
    connect(hand, &PacketHand::wanted, this, [this, packets] { showDock(packets->widget()); });
    connect(hand, &PacketHand::stopped, this, [this, packets] {
        if (!packets->isHidden()) // nobody who has put it away wants it back for that
            showDock(packets->widget());
    });
    addDock("state", [] { return tr("State"); }, new Shallow(new ui::StatePanel(m_session, m_themes, this), this), Qt::RightDockWidgetArea);
    m_page = new ui::PageView(m_session, m_themes, this);
    addDock("page", [] { return tr("Raft on a page"); }, m_page, Qt::RightDockWidgetArea);
    m_rules = new ui::RulesPanel(m_session, m_themes, this);
    auto* rules = addDock("rules", [] { return tr("Rules"); }, new Shallow(m_rules, this), Qt::RightDockWidgetArea);
    const auto makeRoomForList = [this, rules](bool isVisible) {
        constexpr int leastLogsHeight = 180;
        QDockWidget* logs = dockNamed("logs");
        const int lacking = std::min(height() / 2 - rules->height(), logs->height() - leastLogsHeight);
        if (isVisible && lacking > 0 && logs->isVisible() && logs->x() == rules->x() && logs->y() < rules->y())
            resizeDocks({logs, rules}, {logs->height() - lacking, rules->height() + lacking}, Qt::Vertical);
    };
    connect(rules, &QDockWidget::visibilityChanged, this, makeRoomForList, Qt::QueuedConnection);
    connect(m_rules, &ui::RulesPanel::lessonAsked, this, &MainWindow::openLesson);

    makeTimeline();
    auto* spaceTime = new ui::SpaceTimePanel(m_session, m_themes, this);
    auto* diagram = addDock("spacetime", [] { return tr("Space-time"); }, new Shallow(spaceTime, this), Qt::BottomDockWidgetArea);
    connect(diagram, &QDockWidget::visibilityChanged, this, [this, diagram] { takeRoomOfDiagram(diagram); });
    connect(spaceTime->view(), &ui::SpaceTimeView::menuWanted, this, &MainWindow::showInstantMenu);
    m_exporter = new Exporter(m_session, m_themes, m_keeper, this);
    m_exporter->setViews({m_picture, spaceTime->view(), m_logs, m_charts});
    connect(spaceTime, &ui::SpaceTimePanel::pictureWanted, m_exporter, [this] { m_exporter->exportPicture(QStringLiteral("space-time")); });
    connect(m_exporter, &Exporter::said, this, [this](const QString& words) { say(words); });
    connect(m_exporter, &Exporter::failed, this, [this](const QString& title, const QString& why) { QMessageBox::warning(this, title, why); });
    m_palette = new ui::CommandPalette(m_actions, this);
    connect(m_picture, &ui::ClusterView::opened, this, [this](const ui::Subject& subject) {
        m_session.select(subject);
        m_actions.trigger(QStringLiteral("node.inspect"));
    });
    makeWhy();
    makePresenter();
    connect(&m_keeper, &ClusterKeeper::leaving, this, [this] { m_needsTimeline = false; });
    connect(&m_keeper, &ClusterKeeper::branchesChanged, this, &MainWindow::updateTimeline);
    connect(&m_session, &ui::Session::transportChanged, this, &MainWindow::updateTimeline);
    connect(&m_themes, &ui::ThemeManager::changed, this, &MainWindow::updateTimeline, Qt::QueuedConnection);
    connect(m_teller, &StoryTeller::begun, this, &MainWindow::updateTimeline);
    connect(m_presenter, &Presenter::changed, this, &MainWindow::updateTimeline);
    new ui::FocusPolicy(*this, *m_picture);
    defaultLayout();
}

// The timeline, the branches on its scale, and the buttons of a player.
void MainWindow::makeTimeline()
{
    auto* time = new QWidget(this);
    auto* rows = new QVBoxLayout(time);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    m_timeline = new ui::TimelineView(m_session, m_themes, time);
    m_branches = new ui::BranchStrip(m_session, m_themes, m_keeper.branches(), time);
    rows->addWidget(m_timeline, 1);
    rows->addWidget(m_branches);
    rows->addWidget(new ui::TransportBar(m_session, m_themes, m_actions, time));
    // The timeline needs no title: its height goes to the picture.
    addDock("time", [] { return tr("Timeline"); }, time, Qt::BottomDockWidgetArea)->setTitleBarWidget(new QWidget(this));
    connect(m_timeline, &ui::TimelineView::spanChanged, m_branches,
            [this](raft::Time from, raft::Time to, double left, double right) { m_branches->setSpan({from, to, left, right}); });
    connect(m_timeline, &ui::TimelineView::menuWanted, this, &MainWindow::showInstantMenu);
    connect(m_timeline, &ui::TimelineView::bookmarkMenuWanted, this, &MainWindow::showBookmarkMenu);
    connect(m_branches, &ui::BranchStrip::chosen, this, &MainWindow::goToBranch);
    connect(m_branches, &ui::BranchStrip::menuWanted, this, &MainWindow::showBranchMenu);
    connect(&m_keeper, &ClusterKeeper::branchesChanged, this, &MainWindow::branchesChanged);
    connect(m_comparison, &Comparison::changed, this, &MainWindow::comparisonChanged);
}

QDockWidget* MainWindow::addDock(const char* id, std::function<QString()> title, QWidget* view, Qt::DockWidgetArea area)
{
    auto* dock = new Panel(m_actions, this);
    dock->setObjectName(QString::fromLatin1(id));
    dock->setWidget(view);
    addDockWidget(area, dock);
    m_docks.push_back({dock, std::move(title)});
    if (qstrcmp(id, "time") != 0) // the timeline has no title
        m_tabs.watch(dock);
    return dock;
}

// Who asks for a panel goes on in it, with the keyboard too.
void MainWindow::focusFirstIn(QWidget& panel)
{
    QWidget* each = &panel;
    do {
        const bool isInside = each == &panel || panel.isAncestorOf(each);
        if (isInside && each->isVisible() && each->isEnabled() && (each->focusPolicy() & Qt::TabFocus))
            return each->setFocus(Qt::ShortcutFocusReason);
        each = each->nextInFocusChain();
    } while (each != &panel);
}

void MainWindow::goToPanel(int step)
{
    std::vector<QWidget*> panels{m_picture};
    for (const Dock& dock : m_docks) {
        if (dock.widget == dockNamed("legend")) // it has nothing to operate
            continue;
        if (!dock.widget->isHidden() && !dock.widget->isFloating() && !DockTabs::isBehind(*dock.widget))
            panels.push_back(dock.widget->widget());
    }
    const QWidget* focus = focusWidget();
    const auto at = std::find_if(panels.begin(), panels.end(), [focus](const QWidget* panel) { return panel == focus || panel->isAncestorOf(focus); });
    const auto count = static_cast<int>(panels.size());
    const int now = at != panels.end() ? static_cast<int>(at - panels.begin()) : step > 0 ? -1 : 0;
    focusFirstIn(*panels[static_cast<std::size_t>((now + step + count) % count)]);
}

// Lanes need room: the diagram opens at a third of the window's height, as soon as it has its place, but leaves the picture
// enough; in a window too low for it, beside the events.
void MainWindow::makeRoomForDiagram(QDockWidget* diagram)
{
    const double lowest = 820 * m_themes.theme().scaled(1);
    if (diagram->isFloating() || dockWidgetArea(diagram) != Qt::BottomDockWidgetArea)
        return; // the person has put it elsewhere
    m_lowered.clear();
    m_heights.clear();
    for (const Dock& dock : m_docks) {
        if (dock.widget->isHidden() || dock.widget->isFloating() || DockTabs::isBehind(*dock.widget))
            continue;
        m_lowered << dock.widget;
        m_heights << dock.widget->height();
    }
    if (height() < lowest)
        tabifyDockWidget(findChild<QDockWidget*>(QStringLiteral("events")), diagram);
    else
        QTimer::singleShot(0, this, [this, diagram] {
            const int most = diagram->height() + m_picture->height() - static_cast<int>(m_themes.theme().scaled(260));
            resizeDocks({diagram}, {std::min(std::max(diagram->height(), height() * 37 / 100), most)}, Qt::Vertical);
        });
}

// Its height goes back to what stands above when it is closed: the timeline below it has no use for it. Qt would also share it
// out among them anew.
void MainWindow::takeRoomOfDiagram(QDockWidget* diagram)
{
    auto* time = findChild<QDockWidget*>(QStringLiteral("time"));
    if (!diagram->isHidden() || time->isHidden() || diagram->isFloating() || dockWidgetArea(diagram) != Qt::BottomDockWidgetArea)
        return; // also while all are being placed anew
    QTimer::singleShot(0, this, [this, time, height = time->height()] {
        resizeDocks({time}, {height}, Qt::Vertical);
        resizeDocks(std::exchange(m_lowered, {}), std::exchange(m_heights, {}), Qt::Vertical);
    });
}

} // namespace app
