// SPDX-License-Identifier: MIT
#include "tests/app/window/scenarios/lessonroom.h"

#include "app/window/tour/tourbar.h"
#include "raftcore/analysis/narration/steps.h"
#include "raftcore/consensus/ruleset.h"
#include "tests/app/window/layout/shownwindow.h"
#include "tests/app/window/wholewindow.h"
#include "tests/support/testclass.h"
#include "ui/events/eventsview.h"
#include "ui/events/headline.h"
#include "ui/faults/linkmatrix.h"

namespace tst_seeas {

using lessonroom::eventually;
using lessonroom::settle;
using raft::NodeId;

namespace {

// A paused Lab with a leader.
struct LabRoom : lessonroom::Room {
    using Room::Room;

    ui::Session& session = window.session();

    bool start()
    {
        window.findChild<app::TourBar*>()->setWanted(false);
        const std::chrono::seconds start(1);
        raft::cluster::LabOptions options;
        options.rules = raft::rulesOf(raft::RuleSet::Basic);
        const bool hasStarted = window.startLab(options, {1.0 / 25, true, start})
            && eventually([&] { return session.playhead() == start; })
            && QTest::qWaitForWindowActive(&window);
        picture.setFocus();
        return hasStarted;
    }
    void click(const NodeId& node)
    {
        picture.repaint();
        QTest::mouseClick(&picture, Qt::LeftButton, {}, picture.shownPicture().node(node)->center.toPoint());
    }
    void press(Qt::Key key)
    {
        QTest::keyClick(&picture, key);
        settle();
    }
};

} // namespace

class SeeAsTest : public QObject {
    Q_OBJECT

    OwnSettings m_settings;

private Q_SLOTS:
    void keysAndClicksChooseTheViewAndChangeNoRun()
    {
        LabRoom room;
        QVERIFY(room.start() && room.window.actions().trigger("view.workspace.faults"));
        const std::uint64_t events = room.session.trace()->size();
        const auto* list = room.window.findChild<ui::EventsView*>();
        room.click(NodeId("S2"));
        QVERIFY(room.session.viewpoint().isEmpty());
        room.press(Qt::Key_F2);
        QCOMPARE(room.session.viewpoint(), NodeId("S2"));
        QVERIFY(room.shows("Hidden while you see as S2.") && !list->isEnabled());
        QVERIFY(!room.window.findChild<ui::LinkMatrix*>()->isEnabled()
                && !room.window.findChild<app::TourBar*>()->isEnabled());
        room.click(NodeId("S4"));
        QCOMPARE(room.session.viewpoint(), NodeId("S4"));

        QTest::keyPress(&room.picture, Qt::Key_F3);
        QVERIFY(room.session.viewpoint().isEmpty() && !room.shows("Hidden while") && list->isEnabled());
        QTest::keyRelease(&room.picture, Qt::Key_F3);
        QCOMPARE(room.session.viewpoint(), NodeId("S4"));
        room.press(Qt::Key_Escape);
        QVERIFY(!room.session.hasChosenViewpoint() && !room.shows("Hidden while") && list->isEnabled());
        QCOMPARE(room.session.trace()->size(), events);

        room.session.seeAs(NodeId("S5"));
        room.press(Qt::Key_A);
        QTRY_COMPARE(room.session.shownState().clients.size(), 1U);

        room.session.seeAs(room.session.state().leader()->id);
        room.session.play();
        QVERIFY(
            eventually([&] { return !room.picture.sceneNow().marks.empty(); })); // also in this small panel
    }

    void theStepKeyTakesOnlyTheNodesOwnSteps()
    {
        LabRoom room;
        QVERIFY(room.start());
        const NodeId follower(room.session.state().leader()->id == NodeId("S1") ? "S2" : "S1");
        room.session.seeAs(follower);
        for (const char* action : {"run.step", "run.step", "run.step", "run.stepBack"}) {
            const std::uint64_t before = room.session.state().n;
            QVERIFY(room.window.actions().trigger(action));
            QVERIFY(eventually([&] { return room.session.state().n != before && room.session.toldStep(); }));
            QTRY_COMPARE(room.session.toldStep()->last, room.session.state().n);
            QTRY_VERIFY(room.window.findChild<ui::Headline*>()->sentence().contains(
                QString::fromStdString(follower.toString() + " receives")));
        }
    }

    void playingLingersOnlyWhenTheNodeLearnsOfTheElection()
    {
        LabRoom room;
        QVERIFY(room.start());
        const NodeId leader = room.session.state().leader()->id;
        room.session.seeAs(leader);
        room.session.play();
        room.session.submit(
            raft::cluster::command::TimeOutNode{NodeId(leader == NodeId("S1") ? "S2" : "S1")});
        QVERIFY(eventually([&] { return room.session.isLingering(); }));
        QCOMPARE(room.session.state().node(leader)->currentTerm, raft::Term(2));
        QVERIFY(room.window.findChild<ui::Headline*>()->sentence().contains("steps down"));
    }

    void theToolbarDoesNotGiveACrashAway()
    {
        LabRoom room;
        QVERIFY(room.start());
        room.session.seeAs(NodeId(room.session.state().leader()->id == NodeId("S1") ? "S2" : "S1"));
        room.picture.setFocus();
        settle();
        QWidget* bar = room.window.findChild<QWidget*>("topBar");
        const QImage before = bar->grab().toImage();
        room.press(Qt::Key_L);
        QTRY_VERIFY(room.session.state().leader() == nullptr);
        Q_EMIT room.session.refreshed();
        settle();
        QCOMPARE(bar->grab().toImage(), before);
    }

    void theViewFitsASmallWindowAndMovesNothing_data()
    {
        QTest::addColumn<QByteArray>("language");
        for (const char* language : {"en", "de", "zh_CN"})
            QTest::newRow(language) << QByteArray(language);
    }
    void theViewFitsASmallWindowAndMovesNothing()
    {
        QFETCH(const QByteArray, language);
        LabRoom room(language.constData());
        room.window.resize(1024, 700);
        QVERIFY(room.start() && room.window.actions().trigger("view.workspace.learn"));
        settle();
        wholewindow::Places places;
        QStringList problems = places.movedIn(room.window);
        for (const char* node : {"S1", "S2", "S3", "S4", "S5", ""}) {
            room.session.seeAs(NodeId(node));
            settle();
            problems += wholewindow::problemsOf(room.window) + places.movedIn(room.window);
        }
        QVERIFY2(problems.isEmpty(), qPrintable(problems.join(u'\n')));
    }

    void twoLessonsShowOneMomentAsANodeAndThenInTruth()
    {
        for (const auto& [name, caption] :
             {std::pair("00-intro-6-partition", 3U), {"04-leader-crash-and-return", 2U}}) {
            lessonroom::Room room;
            const ui::Session& session = room.window.session();
            QVERIFY(room.open(name) && room.goTo(caption));
            QVERIFY(!session.viewpoint().isEmpty() && room.shows("This is all that"));
            const raft::Time time = session.playhead();
            QVERIFY(room.goTo(caption + 1));
            QVERIFY(!session.hasChosenViewpoint() && session.playhead() == time);
            QVERIFY(room.goTo(caption) && session.hasChosenViewpoint());
            QVERIFY(room.window.startLab({}, {1.0, true, time}));
            QTRY_VERIFY(!session.hasChosenViewpoint());
        }
    }

    void askMeAsksAsTheNodeAndAnswersInTruth()
    {
        LabRoom room;
        QVERIFY(room.start() && room.window.actions().trigger("view.askMe")
                && room.window.actions().trigger("cluster.killLeader"));
        room.session.setRate(1);
        room.session.play();
        QVERIFY(eventually([&] { return room.lessons.hasOpenQuestion(); }));
        room.picture.repaint();
        const NodeId asked = room.session.viewpoint();
        QVERIFY(room.shows(QString::fromStdString("Does " + asked.toString() + " grant it?")));
        const auto& packets = room.picture.shownPicture().packets;
        QCOMPARE(std::ranges::count(packets, raft::MessageKind::RequestVote, &ui::picture::PacketShape::kind),
                 1);
        room.button("Yes")->click();
        QTRY_VERIFY(room.session.viewpoint().isEmpty());
    }

    void aRunThatLacksWhatItsNodesKnewIsRefused()
    {
        LabRoom room;
        QVERIFY(room.start());
        raft::trace::Header header = room.session.header();
        header.mode = raft::trace::Mode::Imported;
        room.session.open(nullptr, std::make_shared<raft::trace::TraceStore>(header));
        QVERIFY(room.window.actions().reason("node.seeAs", "S1").value_or("").contains("does not record"));
        room.session.seeAs(NodeId("S1"));
        QVERIFY(!room.session.hasChosenViewpoint());
    }
};

RAFTARIUM_TEST(SeeAsTest, QApplication)

} // namespace tst_seeas

#include "tst_seeas.moc"
