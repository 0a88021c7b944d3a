// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/bars/statusline.h"
#include "app/window/common/languages.h"
#include "app/window/common/windowcontext.h"
#include "app/window/document/document.h"
#include "app/window/document/undo.h"
#include "app/window/layout/panels.h"
#include "app/window/runs/runcontroller.h"
#include "raftcore/consensus/ruleset.h"
#include "ui/actions/actionregistry.h"
#include "ui/clients/requestwatch.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

namespace ui {
class BranchStrip;
class ChartsView;
class Legend;
class LogsView;
class SpaceTimePanel;
class VotesView;
class TimelineView;
class WhyLink;
}

namespace app {

class BookmarkController;
class BranchController;
class ExperimentController;
class Exporter;
class FileOpener;
class LessonController;
class TopBar;
class TourController;
class WindowAddons;
class Workspaces;
struct StartOptions;
struct WindowDeeds;

// Composes the views and controllers around one session.
class MainWindow : public QMainWindow {
    Q_OBJECT

public:
    MainWindow(ui::ThemeManager& themes, Languages& languages, QWidget* parent = nullptr);
    ~MainWindow() override;

    ClusterKeeper& keeper() { return m_keeper; }
    ui::Session& session() { return m_session; }
    ui::ActionRegistry& actions() { return m_actions; }
    LessonController& lessons() { return *m_lessons; }
    Document& document() { return m_document; }

    void start(const StartOptions& options); // what the command line asks for
    bool startLive(const raft::cluster::LiveOptions& options, RunController::Chosen chosen = RunController::Chosen::All,
                   std::function<void()> ifNot = {}); // see RunController
    bool startLab(const raft::cluster::LabOptions& options, const raft::cluster::LabCluster::Pace& pace);
    void open(const QStringList& paths); // see FileOpener
    // One that comes with the program, by its name or number, or a file; empty variant: the standard one.
    void openScenario(const QString& nameOrPath, const QString& variant);
    void restoreLayout(); // as the person left it

protected:
    void closeEvent(QCloseEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void openLink(const QString& link); // to a run or a position
    WindowDeeds makeDeeds();
    void makeCenter();
    void makePanels();
    void connectPanels();
    QWidget* makeVotes();
    QWidget* makeTimeline();
    void showInstantMenu(QPoint global);
    void connectStatus();
    void refreshStatus();
    void refreshRefusals();
    void refreshNews(); // what the state tells in the status line
    void showRulesOff();
    QString kindOfRun() const; // for the title
    void saveLayout();
    void reportUnsavedSettings();

    ui::ThemeManager& m_themes;
    ui::Session m_session;
    ui::ActionRegistry m_actions;
    Document m_document;
    ClusterKeeper& m_keeper;
    Panels m_panels;
    StatusLine* m_status;
    Exporter* m_exporter;
    QWidget* m_center;
    WindowContext m_context;
    Undo m_undo;
    std::unique_ptr<RunController> m_runs;
    std::unique_ptr<BranchController> m_branches;
    std::unique_ptr<BookmarkController> m_bookmarks;
    std::unique_ptr<LessonController> m_lessons;
    std::unique_ptr<ExperimentController> m_experiments;
    std::unique_ptr<FileOpener> m_opener;
    std::unique_ptr<WindowAddons> m_addons;
    std::unique_ptr<TourController> m_tour;
    std::unique_ptr<Workspaces> m_workspaces;
    TopBar* m_topBar = nullptr;
    ui::TimelineView* m_timeline = nullptr;
    ui::ChartsView* m_charts = nullptr;
    ui::LogsView* m_logs = nullptr;
    ui::VotesView* m_votes = nullptr;
    ui::SpaceTimePanel* m_messages = nullptr;
    ui::Legend* m_legend = nullptr;
    ui::BranchStrip* m_branchStrip = nullptr;
    ui::WhyLink* m_whyLink = nullptr;
    ui::RequestWatch m_requests;
    QTimer m_refusals; // now and then: strangers' datagrams are no events
    std::pair<std::size_t, raft::RaftTuning> m_told; // in the status line: how many nodes, and their timers
    bool m_hasReportedSettings = false;
};

} // namespace app
