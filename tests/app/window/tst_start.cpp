// SPDX-License-Identifier: MIT
#include <QtTest>

#include "app/window/bars/modebar.h"
#include "app/window/bars/topbar.h"
#include "app/window/common/startoptions.h"
#include "app/window/mainwindow.h"
#include "app/window/tour/tourbar.h"
#include "app/window/tour/welcome.h"
#include "tests/support/testclass.h"
#include "ui/cluster/legend.h"
#include "ui/events/headline.h"
#include "ui/rules/rulesetbox.h"
#include "ui/timeline/timelineview.h"

#include <QLabel>
#include <QSettings>
#include <QTemporaryDir>
#include <QToolButton>

namespace tst_start {

namespace {

constexpr int patience = 30'000;

// The window as main() starts it.
struct Program {
    explicit Program(const QString& arguments)
    {
        window.restoreLayout();
        window.show();
        window.start(
            *app::parseStartOptions(QProcess::splitCommand(QStringLiteral("raftarium ") + arguments)));
    }

    bool run(const char* action) { return window.actions().trigger(QString::fromLatin1(action)); }

    QByteArray ruleSet()
    {
        const auto set = raft::ruleSetOf(window.session().state().rules());
        return set && window.session().isOpen() ? QByteArray::fromStdString(std::string(raft::toString(*set)))
                                                : QByteArray();
    }

    [[nodiscard]] QByteArray panels() const
    {
        QByteArrayList names;
        for (const QDockWidget* dock : window.findChildren<QDockWidget*>()) {
            if (!dock->isHidden())
                names << dock->objectName().toUtf8();
        }
        std::sort(names.begin(), names.end());
        return names.join(' ');
    }

    [[nodiscard]] QStringList buttons() const
    {
        QStringList texts;
        for (const QAbstractButton* button : window.findChildren<QAbstractButton*>()) {
            if (button->isVisible() && !button->text().isEmpty())
                texts << button->text();
        }
        texts.sort();
        return texts;
    }

    [[nodiscard]] QStringList legend() const
    {
        QStringList names;
        for (const QLabel* label : window.findChild<ui::Legend*>()->findChildren<QLabel*>())
            names << label->text();
        return names.mid(1); // The first label is about colors.
    }

    [[nodiscard]] bool showsControls() const
    {
        return window.findChild<app::TopBar*>()->isVisible() && window.findChild<app::ModeBar*>()->isVisible()
            && !window.findChild<app::Welcome*>()->isVisible();
    }

    ui::ThemeManager& themes = *new ui::ThemeManager(qApp);
    app::Languages languages;
    app::MainWindow window{themes, languages};
};

const QString pausedLab = QStringLiteral("--lab --paused");

} // namespace

class StartTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;

private Q_SLOTS:
    void initTestCase()
    {
        QCoreApplication::setOrganizationName(QStringLiteral("Raftarium tests"));
        QGuiApplication::setQuitOnLastWindowClosed(false);
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_folder.path());
    }
    void init() { QSettings().clear(); }

    void newClustersUseBasicUnlessASeedIsGiven()
    {
        QCOMPARE(Program(QString()).ruleSet(), "basic");
        QCOMPARE(Program(QStringLiteral("--lab --seed 7")).ruleSet(), "production");
        QCOMPARE(Program(QStringLiteral("--seed 7 --rules Figure-2")).ruleSet(), "figure-2");
        QCOMPARE(Program(QStringLiteral("--rules production")).ruleSet(), "production");
        QCOMPARE(Program(pausedLab).ruleSet(), "basic");
        QVERIFY(!app::parseStartOptions({QStringLiteral("raftarium"), QStringLiteral("--rules=paxos")}));
    }

    void noNodeOfANewClusterHasAHeadStart()
    {
        for (const char* arguments :
             {"--paused", "--seed 7 --paused", "--lab --paused", "--lab --seed 7 --paused"}) {
            Program program(QString::fromLatin1(arguments));
            const ui::Session& session = program.window.session();
            QTRY_VERIFY(session.isOpen());
            QVERIFY(session.header().firstElectionAfter == raft::Duration::zero());
        }
    }

    void aFollowerThatIsBehindASnapshotGetsIt()
    {
        namespace command = raft::cluster::command;
        Program program(pausedLab);
        ui::Session& session = program.window.session();
        const auto runFor = [&](int ms) {
            const raft::Time until = session.playhead() + std::chrono::milliseconds(ms);
            program.window.keeper().lab()->runTo(until);
            return QTest::qWaitFor([&] { return session.playhead() == until; }, patience);
        };
        QVERIFY(runFor(2000) && session.state().leader() != nullptr);
        const raft::NodeId leader = session.state().leader()->id;
        const raft::NodeId follower(leader.view() == "S1" ? "S2" : "S1");
        session.submit(command::KillNode{follower});
        session.submit(command::AppendCommand{leader, "you", {"set x 1", "set x 2"}, {}, {}});
        QVERIFY(runFor(200));
        session.submit(command::TakeSnapshot{leader});
        QVERIFY(runFor(200));
        session.submit(command::StartNode{follower});
        QVERIFY(runFor(500));
        QVERIFY(session.state().node(follower)->snapshot.has_value());
        QCOMPARE(session.state().node(follower)->lastApplied, session.state().node(leader)->commitIndex);
    }

    void theChosenRuleSetAppliesAndIsRemembered()
    {
        Program first(pausedLab);
        QVERIFY(!first.window.windowTitle().contains(u"off"));
        auto* box = first.window.findChild<ui::RuleSetBox*>();
        QKeyEvent down(QEvent::KeyPress, Qt::Key_Down, Qt::NoModifier);
        QCoreApplication::sendEvent(box, &down);
        QTRY_COMPARE_WITH_TIMEOUT(first.ruleSet(), "figure-2", patience);
        QTRY_COMPARE(box->currentText(), QStringLiteral("Optimized"));
        QCoreApplication::sendEvent(box, &down);
        QTRY_COMPARE_WITH_TIMEOUT(first.ruleSet(), "production", patience);
        QTRY_COMPARE(box->currentText(), QStringLiteral("Production"));
        QCOMPARE(Program(pausedLab).ruleSet(), "production");
    }

    void aSavedClusterKeepsItsRulesUnlessOthersAreGiven()
    {
        const QString data =
            QStringLiteral("--nodes 1 --data \"%1\" ").arg(m_folder.filePath(QStringLiteral("cluster")));
        for (const auto& [option, expected] : {std::pair("--rules production", "production"),
                                               {"", "production"},
                                               {"--rules figure-2", "figure-2"},
                                               {"--seed 7", "figure-2"}}) {
            Program program(data + QLatin1String(option));
            QTRY_COMPARE_WITH_TIMEOUT(program.ruleSet(), expected, patience);
        }
    }

    void theFirstClusterWaitsUntilTheUserActs()
    {
        Program first{QString()};
        QVERIFY(!first.window.session().isRunning());
        QTRY_VERIFY_WITH_TIMEOUT(first.window.session().state().nodes.back().up, patience);
        QVERIFY(first.run("cluster.append"));
        QTRY_VERIFY_WITH_TIMEOUT(first.window.session().isRunning(), patience);
        first.window.findChild<app::TourBar*>()->findChild<QToolButton*>()->click();

        Program second{QString()};
        QTRY_VERIFY_WITH_TIMEOUT(second.window.session().isRunning(), patience);
        QVERIFY(!second.window.findChild<app::TourBar*>()->isVisible());
        QVERIFY(second.run("help.tour"));
        QTRY_VERIFY(second.window.findChild<app::TourBar*>()->isVisible());
    }

    void aNewcomerChoosesTheTourOrTheCourse()
    {
        Program first{QString()};
        ui::Session& session = first.window.session();
        QTRY_VERIFY_WITH_TIMEOUT(session.state().nodes.back().up, patience);
        QTRY_COMPARE(
            first.buttons(),
            QStringList({"Skip the tour", "Start the cluster (Space)", "Start the course (70 min)"}));
        QCOMPARE(first.legend(), QStringList("Follower"));
        QCOMPARE(first.window.findChild<ui::Headline*>()->explanation(), QString());

        session.play();
        QTRY_VERIFY(first.showsControls());
        session.setRate(1);
        QTRY_VERIFY_WITH_TIMEOUT(first.legend().contains(u"Leader"), patience);
        QVERIFY(first.legend().contains(u"RequestVote"));
        QVERIFY(!first.legend().contains(u"AppendEntries") && !first.legend().contains(u"Down"));
        session.submit(raft::cluster::command::KillNode{raft::NodeId("S1")});
        QTRY_VERIFY_WITH_TIMEOUT(first.legend().contains(u"Down"), patience);
        QVERIFY(first.legend().indexOf(u"Down") < first.legend().indexOf(u"Leader"));
    }

    void anyActionEndsTheWelcome()
    {
        for (const char* action : {"view.workspace.faults", "view.why", "cluster.append"}) {
            QSettings().clear();
            Program first{QString()};
            QTRY_VERIFY_WITH_TIMEOUT(first.window.session().state().nodes.back().up, patience);
            QVERIFY(!first.showsControls());
            QTRY_VERIFY2(!first.window.actions().reason(action), action);
            QVERIFY2(first.run(action), action);
            QTRY_VERIFY2(first.showsControls(), action);
        }
    }

    void whoeverSkipsTheTourOrReturnsGetsEverything()
    {
        const QStringList all = Program(pausedLab).legend();
        QVERIFY(all.contains(u"Snapshot") && all.contains(u"Cut link"));
        {
            Program skipping{QString()};
            QVERIFY(!skipping.showsControls());
            skipping.window.findChild<app::Welcome*>()->findChild<QToolButton*>()->click();
            QTRY_VERIFY(skipping.showsControls());
            QCOMPARE(skipping.legend(), all);
            QTRY_VERIFY_WITH_TIMEOUT(skipping.window.session().isRunning(), patience);
        }
        QSettings().clear();
        Program{QString()}.window.close();
        const Program returning{QString()};
        QTRY_VERIFY(returning.showsControls());
        QCOMPARE(returning.legend(), all);
        QVERIFY(returning.window.findChild<app::TourBar*>()->isVisible());
    }

    void eachWorkspaceKeepsItsLayout()
    {
        Program first(pausedLab);
        QCOMPARE(first.panels(), "logs time votes");
        QVERIFY(first.run("view.why"));
        QVERIFY(first.run("view.workspace.faults"));
        QCOMPARE(first.panels(),
                 "clients costs events faults logs members packets rules time tuning votes why");
        QVERIFY(first.run("view.workspace.analyze"));
        first.window.close();

        Program second(pausedLab);
        QCOMPARE(second.panels(), "clients events inspector logs state time why");
        QVERIFY(second.run("view.workspace.learn"));
        QCOMPARE(second.panels(), "logs time votes why");
        QVERIFY(second.run("view.resetLayout"));
        QCOMPARE(second.panels(), "logs time votes");
    }

    void learnShowsTheTimelineAfterTheTour()
    {
        Program program(QStringLiteral("--lab --rate 1"));
        const auto* timeline = program.window.findChild<ui::TimelineView*>();
        QTRY_VERIFY_WITH_TIMEOUT(program.window.session().state().leader(), patience);
        QVERIFY(!timeline->isVisible());
        program.window.findChild<app::TourBar*>()->setWanted(false);
        QTRY_VERIFY(timeline->isVisible());
        QTRY_VERIFY(timeline->layoutNow().frame.isNamed);
    }

    void aLayoutWithoutAWorkspaceStillOpens()
    {
        QMainWindow earlier;
        for (const char* name : {"charts", "packets"}) {
            auto* dock = new QDockWidget(&earlier);
            dock->setObjectName(QString::fromLatin1(name));
            earlier.addDockWidget(Qt::LeftDockWidgetArea, dock);
        }
        earlier.show();
        QSettings().setValue(QStringLiteral("window/state"), earlier.saveState(5));
        Program program(pausedLab);
        QCOMPARE(program.panels(), "packets");
        QVERIFY(program.run("view.workspace.learn"));
        QCOMPARE(program.panels(), "logs time votes");
        QVERIFY(program.run("view.workspace.faults"));
        QCOMPARE(program.panels(), "packets");
        QVERIFY(program.run("view.dock.outcomes"));
        auto* newer = program.window.findChild<QDockWidget*>(QStringLiteral("outcomes"));
        QCOMPARE(program.window.dockWidgetArea(newer), Qt::RightDockWidgetArea);
    }
};

RAFTARIUM_TEST(StartTest, QApplication)

} // namespace tst_start

#include "tst_start.moc"
