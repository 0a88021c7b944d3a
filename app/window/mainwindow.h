// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/docktabs.h"
#include "app/window/languages.h"
#include "app/window/runs/clusterkeeper.h"
#include "app/window/runs/forker.h"
#include "app/window/runs/recordingopener.h"
#include "app/window/scenarios/storyteller.h"
#include "app/window/statusline.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/files/reservation.h"
#include "ui/actions/actionregistry.h"
#include "ui/clients/requestwatch.h"
#include "ui/dialogs/whatifdialog.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QMainWindow>
#include <QPointer>

#include <functional>
#include <optional>

class QToolBar;

namespace ui {
class BranchStrip;
class ChartsView;
class ClusterView;
class CommandPalette;
class EventsView;
class FaultsPanel;
class InspectorView;
class LogsView;
class PageView;
class RulesPanel;
class TimelineView;
class WhyView;
}

namespace app {

class Comparison;
class ExperimentsDialog;
class Exporter;
class Presenter;
class ScenarioPictures;
class TopBar;
class TourBar;
struct RunPlan;
struct StartOptions;
struct TimeDeeds;

// The window: composes the views around one session, and remembers where they stand.
class MainWindow : public QMainWindow {
    Q_OBJECT

public:
    MainWindow(ui::ThemeManager& themes, Languages& languages, QWidget* parent = nullptr);
    ~MainWindow() override;

    ClusterKeeper& keeper() { return m_keeper; }
    ui::Session& session() { return m_session; }
    ui::ActionRegistry& actions() { return m_actions; }

    void start(const StartOptions& options); // what the command line asks for
    // False: it cannot be, and the person was told. One that is on disk is opened in the background; should that fail, the
    // person is told then, and `ifNot` is called.
    bool startLive(const raft::cluster::LiveOptions& options, ClusterKeeper::Chosen chosen = ClusterKeeper::Chosen::All,
                   std::function<void()> ifNot = {});
    bool startLab(const raft::cluster::LabOptions& options, const raft::cluster::LabCluster::Pace& pace);
    void openRecording(const QString& path);
    // One that comes with the program, by its name or number, or a file; empty variant: the standard one.
    void openScenario(const QString& nameOrPath, const QString& variant);
    void restoreLayout(); // as the person left it
    QSize firstSize() const; // of a window that was never left; else invalid

protected:
    void closeEvent(QCloseEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    static constexpr int layoutVersion = 5;

    enum class Workspace : std::uint8_t { Learn, Faults, Analyze };

    struct Dock {
        QDockWidget* widget;
        std::function<QString()> title;
    };

    void declareActions();
    void declareFilters();
    void declarePictureActions();
    void declareArrangements();
    void declareLinkActions();
    const ui::LinkRef* chosenLink() const; // or the one that is pointed at
    void nameDatacentres();
    void showRulesOff();
    QString kindOfRun() const; // for the title
    void makeViews();
    void makeTimeline();
    void makeWhy();
    void makePresenter();
    void makeFirstSteps(ui::FaultsPanel* faults);
    void showFirstSteps();
    void showDock(const QWidget* view);
    static void focusFirstIn(QWidget& panel);
    void goToPanel(int step);
    void askWhy(const ui::Subject& subject);
    void makeMenus();
    void fillPalette();
    QDockWidget* addDock(const char* id, std::function<QString()> title, QWidget* view, Qt::DockWidgetArea area);
    void declareRuleSets();
    void rememberRuleSet(raft::RuleSet set);
    void declareWorkspaces();
    static QString idOf(Workspace workspace);
    void showWorkspace(Workspace workspace);
    void restoreWorkspace();
    void saveWorkspace();
    void applyLayout(const QByteArray& state);
    void defaultLayout(); // of the current workspace
    void sizeDocks();
    void updateTimeline();
    QDockWidget* dockNamed(const char* id) const;
    void makeRoomForDiagram(QDockWidget* diagram);
    void takeRoomOfDiagram(QDockWidget* diagram);
    void saveLayout();
    void retranslate();
    void say(const QString& words, StatusLine::Message kind = StatusLine::Message::Done) { m_status->say(words, kind); }
    void refreshStatus();
    void refreshRefusals();
    void refreshNews(); // what the state tells in the status line

    void newCluster();
    void askForCluster(const raft::cluster::LiveOptions& proposed, std::optional<std::uint64_t> seedOfLab);
    void openCluster(const raft::cluster::LiveOptions& options, ClusterKeeper::Chosen chosen, std::function<void()> ifNot);
    void chooseRecording();
    void chooseScenario();
    void showExperiments();
    void openLesson(raft::Rule rule, bool without);
    void prepareScenario(const raft::scenario::Scenario& scenario, const QString& variant);
    void playScenario(std::unique_ptr<raft::scenario::ScenarioPlayer> player);
    void makeStory(QWidget* parent);
    void showStory(bool on);
    void backToStory();
    using Then = std::function<void()>;
    // Asks first where something would be lost, unless that was agreed to; false: the person stays.
    bool leaveCluster(Then then, bool isAgreed = false);
    bool saveCluster(Then then = {}); // `then`: once it is saved; false: the person named no place
    void toggleRecording();
    void recordingEnded(const QString& path, const QString& problem);
    void choosePartition();
    void chooseStream();
    void choosePin(const raft::NodeId& node);
    void showPreferences();
    void showShortcuts();
    void showAbout();
    void explainUnderPointer();

    // Time: forks, branches, bookmarks.
    TimeDeeds timeDeeds();
    std::optional<QString> noFork() const;
    void forkHere(const std::vector<raft::cluster::Command>& commands = {}); // and does that there
    void forkAfter(std::uint64_t n, raft::cluster::LabCluster::Pace pace, std::function<void(ui::branches::BranchId)> done,
                   bool dropsPlan = false); // of a scenario
    void goOnWithoutFork();
    void askWhatIf();
    void runBeside(const RunPlan& plan, const ui::WhatIf& difference, raft::Time until);
    void compareWithRecording();
    QString wordsOfFork(ui::branches::BranchId from, ui::branches::BranchId to, const QString& at) const;
    void undo();
    void redo();
    std::uint64_t movedAt() const;
    void askAboutThePast(const std::vector<raft::cluster::Command>& commands);
    void branchesChanged();
    void comparisonChanged();
    ui::branches::BranchId usualPartner() const;
    void toggleComparison();
    void goToBranch(ui::branches::BranchId id);
    void stepBranch(int by);
    void renameBranch(ui::branches::BranchId id);
    void removeBranch(ui::branches::BranchId id);
    void showBranchMenu(ui::branches::BranchId id, QPoint global);
    void showInstantMenu(QPoint global);
    void addBookmark();
    void goToBookmark(bool forward);
    void showBookmark(const ui::Bookmark& bookmark);
    void showBookmarks();
    void showBookmarkMenu(std::uint64_t id, QPoint global);

    ui::ThemeManager& m_themes;
    Languages& m_languages;
    ui::Session m_session;
    ui::ActionRegistry m_actions;
    ClusterKeeper m_keeper;
    RecordingOpener m_opener;
    Forker m_forker;
    Exporter* m_exporter = nullptr;
    BackgroundWork m_preparing;
    BackgroundWork m_saving;
    bool m_mayClose = false; // the person was asked
    StoryTeller* m_teller = nullptr;
    ScenarioPictures* m_pictures = nullptr; // once the gallery was opened
    Presenter* m_presenter = nullptr;
    ui::scenarios::StoryPanel* m_story = nullptr;
    ui::branches::BranchId m_storyBranch = 0;
    QPointer<ExperimentsDialog> m_experiments; // stays beside the window, and keeps what it has measured
    bool m_goesOnWithoutFork = false; // the cluster ran when the fork began
    std::weak_ptr<std::vector<raft::cluster::Command>> m_toDoInFork; // in the one that is being made
    std::vector<ui::branches::BranchId> m_movedIn; // for each time that nodes were moved; the newest last
    bool m_hasMovedBack = false; // nodes, when something was undone last
    DockTabs m_tabs;
    TopBar* m_topBar = nullptr;
    TourBar* m_tour = nullptr;
    QToolBar* m_stepsBar = nullptr;
    ui::FaultsPanel* m_faults = nullptr; // has a hint of its own
    ui::ClusterView* m_picture = nullptr;
    Comparison* m_comparison = nullptr;
    raft::files::Reservation m_comparedFile; // no export may overwrite it
    ui::BranchStrip* m_branches = nullptr;
    ui::TimelineView* m_timeline = nullptr;
    ui::EventsView* m_events = nullptr;
    QWidget* m_headline = nullptr;
    ui::InspectorView* m_inspector = nullptr;
    ui::WhyView* m_why = nullptr;
    ui::ChartsView* m_charts = nullptr;
    ui::LogsView* m_logs = nullptr;
    ui::RulesPanel* m_rules = nullptr;
    ui::PageView* m_page = nullptr;
    ui::CommandPalette* m_palette = nullptr;
    StatusLine* m_status = nullptr;
    ui::RequestWatch m_requests;
    QTimer m_refusals; // now and then: strangers' datagrams are no events
    std::vector<Dock> m_docks;
    QList<QDockWidget*> m_lowered; // by the space-time diagram when it came …
    QList<int> m_heights;          // … and how high they were
    Workspace m_workspace = Workspace::Learn;
    bool m_needsTimeline = false; // even in Learn
    raft::RuleSet m_ruleSet = raft::RuleSet::Figure2; // of new clusters
    std::size_t m_nodesTold = 0; // in the status line
};

} // namespace app
