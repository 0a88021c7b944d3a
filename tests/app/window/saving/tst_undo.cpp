// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/app/window/saving/savingwindow.h"
#include "tests/support/testclass.h"
#include "ui/events/headline.h"
#include "ui/scenarios/storypanel.h"

#include <QListWidget>

namespace tst_undo {

using namespace saving;
using namespace std::chrono_literals;
using raft::NodeId;
namespace command = raft::cluster::command;

class UndoTest : public QObject {
    Q_OBJECT

    static QString undoText(const Fixture& app)
    {
        return app->actions().action(QStringLiteral("edit.undo"))->text();
    }

private Q_SLOTS:
    void undoingAChoiceOfRulesAlsoUndoesTheRememberedChoice()
    {
        const Fixture app;
        const auto remembered = [] { return QSettings().value("cluster/rules").toString(); };
        QVERIFY(app->startPausedLab());
        for (const char* action : {"cluster.rules.production", "cluster.rules.production",
                                   "cluster.rules.basic", "cluster.killLeader"})
            QVERIFY(app->run(action) && app->pass(1ms));
        for (const auto& [action, set] : {std::pair("edit.undo", "basic"),
                                          {"edit.undo", "production"},
                                          {"edit.undo", ""},
                                          {"edit.redo", "production"},
                                          {"edit.redo", "basic"},
                                          {"edit.undo", "production"}}) {
            QVERIFY(app->run(action));
            QCOMPARE(remembered(), set);
        }
    }

    void eachActionIsToldAndUndoneAsAWhole_data()
    {
        QTest::addColumn<bool>("isLive");
        QTest::addColumn<bool>("isReopened");
        QTest::newRow("lab") << false << false;
        QTest::newRow("live") << true << false;
        QTest::newRow("reopened lab") << false << true;
        QTest::newRow("reopened live") << true << true;
    }
    void eachActionIsToldAndUndoneAsAWhole()
    {
        QFETCH(const bool, isLive);
        QFETCH(const bool, isReopened);
        const Fixture app;
        raft::cluster::LiveOptions live;
        live.startPaused = true;
        live.rules = raft::rulesOf(raft::RuleSet::Basic);
        QVERIFY(isLive ? app->startLive(live) : app->startPausedLab());
        QVERIFY(app->hasCaughtUp() && !app->canUndo());
        ui::Session& session = app->session();
        const NodeId one("S1"), two("S2");
        const std::vector<std::pair<const char*, std::function<void()>>> actions{
            {"You cut the link between S1 and S2",
             [&] { session.submitAll({command::CutLink{one, two}, command::CutLink{two, one}}); }},
            {"You choose the rule set “Production”", [&] { app->run("cluster.rules.production"); }},
            {"You heal all faults", [&] { app->run("faults.healAll"); }},
            {"You pause S1, S2",
             [&] { session.submitAll({command::PauseNode{one}, command::PauseNode{two}}); }},
            {"You kill S1, S2, S3, S4, S5", [&] { session.submit(command::KillNode{NodeId("all")}); }}};
        std::vector<std::uint64_t> before;
        for (const auto& [words, act] : actions) {
            before.push_back(session.trace()->size());
            act();
            QTRY_COMPARE(app->findChild<ui::Headline*>()->sentence(), QString::fromUtf8(words) + u'.');
        }
        QVERIFY(!isReopened
                || (app->saveAs(app.path("run.raftrun")) && app->reopen(app.path("run.raftrun"))));
        const auto whole = session.trace();
        for (std::size_t i = actions.size(); i-- > 0;) {
            QCOMPARE(undoText(app), QStringLiteral("Undo “%1”").arg(QString::fromUtf8(actions[i].first)));
            QVERIFY(app->run("edit.undo") && session.isLab() && beginsWith(*whole, *session.trace()));
            QCOMPARE(session.trace()->size(), before[i]);
            QCOMPARE(app->branchNames().size(), isLive && !isReopened ? 2 : 1);
        }
        QVERIFY(!app->canUndo());
        for (std::size_t i = 0; i < actions.size(); ++i)
            QVERIFY(app->run("edit.redo"));
        QVERIFY(session.trace() == whole && app->branchNames().size() == 1 && !app->run("edit.redo"));

        const auto* captions = app->findChild<QWidget*>("lessonEditor")->findChild<QListWidget*>();
        QVERIFY(app->run("cluster.saveScenario"));
        EVENTUALLY(captions->isVisible());
        const int elections = isLive ? 0 : 1; // before the first action
        QCOMPARE(captions->count(), elections + std::ssize(actions));
        for (int i = elections; const auto& action : actions) {
            const QString caption = captions->item(i++)->text();
            QVERIFY2(caption.endsWith(QString(" s   %1.").arg(action.first)), qPrintable(caption));
        }
        QCOMPARE(undoText(app), QStringLiteral("Undo “%1”").arg(QString::fromUtf8(actions.back().first)));
    }

    void aComparisonDivergesAtTheEarliestUndoneAction()
    {
        const Fixture app;
        QVERIFY(app->startPausedLab() && app->run("node.kill", "S1") && app->pass(1s));
        QVERIFY(app->run("node.kill", "S2") && app->pass(1s) && app->run("time.fork"));
        EVENTUALLY(app->branchNames().size() == 2);
        QVERIFY(app->run("time.compare") && app->run("edit.undo") && app->run("edit.undo") && app->pass(2s));
        EVENTUALLY(app->comparison().parted());
        QCOMPARE(*app->comparison().parted(), raft::Time(1s));
        EVENTUALLY(
            !app->comparison().otherSession().state().node(NodeId("S2"))->up); // The parent is as it was.
    }

    void undoDoesNotGoBackToTheRefusedCommandThatMadeTheBranch()
    {
        const Fixture app;
        QVERIFY(app->startPausedLab() && app->pass(1s));
        app->session().seek(raft::Time(1500ms));
        const QSignalSpy refused(&app->session(), &ui::Session::commandRefused);
        app->session().submit(command::ForgetLeader{NodeId("S3")}); // It leads.
        EVENTUALLY(app->branchNames().size() == 2 && !refused.isEmpty());
        app->session().pause();
        QVERIFY(app->pass(1s) && app->run("node.kill", "S1") && app->pass(1s) && app->run("edit.undo"));
        EVENTUALLY(app->session().state().node(NodeId("S1"))->up);
        QCOMPARE(app->branchNames().size(), 2);
        QVERIFY(app->session().playhead() > raft::Time(2s));
    }

    void aBranchMayLeaveItsParentBeforeThatBegan()
    {
        const Fixture app;
        QVERIFY(app->startPausedLab());
        ui::branches::BranchTree tree;
        const auto root = tree.addRoot({}, app->session().trace());
        QCOMPARE(tree.lastCommon(root, tree.add(tree.add(root, 50, {}, nullptr), 20, {}, nullptr)), 20U);
    }

    void undosOfALongRunWaitForEachOther()
    {
        const Fixture app;
        QVERIFY(app->startPausedLab() && app->pass(120s));
        const std::uint64_t before = app->session().trace()->size();
        QVERIFY(app->run("node.kill", "S1") && app->run("node.kill", "S2"));
        QVERIFY(app->run("edit.undo") && app->run("edit.undo"));
        QVERIFY(app->session().trace()->size() > before); // The window has not waited.
        EVENTUALLY(app->session().trace()->size() == before);
    }

    void aBranchGoesWithTheCommandThatMadeItAfterReopening()
    {
        const Fixture app;
        QVERIFY(app->startPausedLab());
        app->session().seek(500ms);
        const std::uint64_t event = app->session().state().n;
        QVERIFY(app->run("node.kill", "S1"));
        EVENTUALLY(app->branchNames().size() == 2 && app->hasCaughtUp());
        QVERIFY(app->saveAs(app.path("run.raftrun")) && app->reopen(app.path("run.raftrun")));
        QVERIFY(app->run("edit.undo"));
        QCOMPARE(app->branchNames().size(), 1);
        QCOMPARE(app->session().state().n, event);
        QCOMPARE(app->session().playhead(), raft::Time(500ms));
    }

    void aBookmarkIsUndoneInItsTurn()
    {
        const Fixture app;
        QVERIFY(app->startPausedLab() && app->run("node.kill", "S1") && app->run("time.bookmark")
                && app->run("node.kill", "S2"));
        QVERIFY(app->run("edit.undo"));
        QCOMPARE(undoText(app), QStringLiteral("Undo “You add a bookmark”"));
        QVERIFY(app->run("edit.undo") && app->session().bookmarks().list().empty());
        QCOMPARE(undoText(app), QStringLiteral("Undo “You kill S1”"));
        QVERIFY(app->run("edit.redo") && app->session().bookmarks().list().size() == 1);
        QVERIFY(app->run("node.kill", "S4") && !app->run("edit.redo"));
    }

    void anExperimentInALessonIsNarratedAndUndoReturnsToTheCaption()
    {
        const Fixture app;
        QVERIFY(app->openLesson(QStringLiteral("figure-8")));
        const auto& story = *app->findChild<ui::scenarios::StoryPanel*>("story");
        EVENTUALLY(story.caption() == story.story().captions.front().text && !app->session().isRunning());
        const QString caption = story.caption();
        QVERIFY(!app->canUndo() && app->run("node.kill", "S3"));
        EVENTUALLY(story.findChild<ui::Headline*>() != nullptr
                   && story.findChild<ui::Headline*>()->isVisible());
        QVERIFY(app->run("edit.undo") && app->branchNames().size() == 1);
        QCOMPARE(story.caption(), caption);
        QVERIFY(!app->isWindowModified());
    }

    void redoBringsBackTheMovesAfterStartingOver()
    {
        const Fixture app;
        QVERIFY(app->openLesson(QStringLiteral("e01-choose-the-leader")));
        app->session().submit(command::TimeOutNode{NodeId("S2")});
        const auto attempt = app->session().trace();
        QVERIFY(app->canUndo() && app->click("Start over") && !app->canUndo());
        QVERIFY(app->run("edit.redo") && app->session().trace() == attempt && !app->isWindowModified());
    }
};

RAFTARIUM_TEST(UndoTest, QApplication)

} // namespace tst_undo

#include "tst_undo.moc"
