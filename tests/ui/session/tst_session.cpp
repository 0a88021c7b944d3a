// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/support/synthetictrace.h"
#include "tests/support/testclass.h"
#include "tests/ui/session/fakecluster.h"
#include "ui/session/session.h"

#include <QSignalSpy>

namespace tst_session {

using raft::Time;
using ui::Session;
using ui::test::FakeCluster;
namespace command = raft::cluster::command;

class SessionTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        trace = raft::test::syntheticElection();
        cluster = std::make_shared<FakeCluster>(trace);
        cluster->reading = {Time(1'000'000), 1.0 / 25, false, false};
    }

    void followingShowsTheClockOneFrameLate()
    {
        Session session;
        session.open(cluster, trace);
        QCOMPARE(session.playhead(), Time(1'000'000));
        QVERIFY(session.isFollowing());
        cluster->reading.now = Time(1'100'000);
        QSignalSpy frames(&session, &Session::frameChanged);
        QTRY_COMPARE(session.playhead(), Time(1'100'000));
        QVERIFY(frames.size() >= 1);
        QCOMPARE(session.state().n, trace->firstAtOrAfter(Time(1'100'001)) - 1);
    }

    void aClockThatIsSetBackTakesNoEventBack()
    {
        Session session;
        session.open(cluster, trace);
        Time earliest = session.playhead();
        connect(&session, &Session::frameChanged, this, [&] { earliest = std::min(earliest, session.playhead()); });
        cluster->reading.now = Time(900'000);
        QTest::qWait(80); // that nothing moves can only be seen by waiting
        QCOMPARE(earliest, Time(1'000'000));
        cluster->reading.paused = true; // then the picture shows where the cluster has really stopped
        QTRY_COMPARE(session.playhead(), Time(900'000));
    }

    void whatFailedBeforeAnybodyWasConnectedIsStillTold()
    {
        cluster->failedBefore = {QStringLiteral("S2: its disk is damaged")};
        Session session;
        QSignalSpy failures(&session, &Session::clusterFailed);
        session.open(cluster, trace);
        QCOMPARE(failures.size(), 1);
        QCOMPARE(failures[0][0].toString(), QStringLiteral("S2: its disk is damaged"));
        Q_EMIT cluster->failed(QStringLiteral("S3: later"));
        QCOMPARE(failures.size(), 2);
    }

    void aPausedClusterCostsNoFrames()
    {
        cluster->reading.paused = true;
        Session session;
        session.open(cluster, trace);
        QVERIFY(!session.isRunning());
        QSignalSpy frames(&session, &Session::frameChanged);
        QTest::qWait(80); // the absence of frames can only be seen by waiting
        QVERIFY2(frames.size() <= 1, qPrintable(QString::number(frames.size())));
        cluster->reading.now = Time(1'050'000); // a step
        Q_EMIT cluster->clockChanged();
        QTRY_COMPARE(session.playhead(), Time(1'050'000));
    }

    void seekingAndSteppingAreExact()
    {
        Session session;
        session.open(nullptr, trace);
        raft::trace::History history(trace);
        for (const std::int64_t t : {700'000, 20'000, 1'234'567, 700'000}) {
            session.seek(Time(t));
            QCOMPARE(session.state().n, history.stateAt(Time(t)).n);
            QCOMPARE(session.playhead(), Time(t));
        }
        session.seekEvent(200);
        QCOMPARE(session.state().n, 200U);
        session.stepForward();
        QCOMPARE(session.state().n, 206U); // The next step has the events 203 to 206.
        session.stepBack();
        QCOMPARE(session.state().n, 200U);
        session.stepBack();
        QCOMPARE(session.state().n, 196U);
        raft::trace::Event event;
        QVERIFY(trace->read(196, event));
        QCOMPARE(session.playhead(), event.t);
        session.seekEvent(1);
        session.stepBack();
        QCOMPARE(session.state().n, 1U);
    }

    void aCommandGivenInThePastAsksFirst()
    {
        Session session;
        session.open(cluster, trace);
        session.submit(command::KillLeader{});
        QCOMPARE(cluster->commands.size(), std::size_t(1));
        session.seek(Time(300'000));
        QVERIFY(!session.isFollowing());
        QSignalSpy asked(&session, &Session::commandsWhileRewound);
        session.submit(command::KillLeader{});
        QCOMPARE(asked.size(), 1);
        session.submitAll({command::StartAll{}, command::HealAll{}}); // one deed, one question
        QCOMPARE(asked.size(), 2);
        session.submitAll({});
        QCOMPARE(asked.size(), 2);
        QCOMPARE(cluster->commands.size(), std::size_t(1));
        session.submitNow({command::KillLeader{}});
        QCOMPARE(cluster->commands.size(), std::size_t(2));
        session.follow();
        QVERIFY(session.isFollowing());
        QCOMPARE(asked.size(), 2);
        session.setPlanned(true); // the run is a scenario's
        session.submit(command::KillLeader{});
        QCOMPARE(asked.size(), 3);
        session.submit(command::SetRate{0.5});
        QCOMPARE(asked.size(), 3);
        QCOMPARE(cluster->commands.size(), std::size_t(3));
    }

    void aRecordingRefusesCommandsAndPlaysToItsEnd()
    {
        Session session;
        QSignalSpy refused(&session, &Session::commandRefused);
        session.submit(command::HealAll{});
        session.open(nullptr, trace);
        session.submit(command::HealAll{});
        QCOMPARE(refused.size(), 2);
        QCOMPARE(refused[0][0].toString(), QStringLiteral("No cluster is running."));
        QVERIFY(refused[1][0].toString().startsWith(QStringLiteral("This is a recording")));
        session.setRate(10);
        session.seek(trace->lastTime() - raft::Duration(100'000));
        session.play();
        QVERIFY(session.isRunning());
        QTRY_VERIFY(!session.isRunning());
        QCOMPARE(session.playhead(), trace->lastTime());
        QCOMPARE(session.state().n, trace->size());
    }

    void aRecordingIsSafeOnlyWhenItWasJudged()
    {
        using ui::Judgement;
        using ui::Safety;
        Session session;
        session.open(nullptr, trace);
        session.seekEvent(100);
        const auto safety = [&session] { return ui::safetyOf(session.state(), session.judgement()); };
        QCOMPARE(safety(), Safety::Holds); // as its own events say
        QSignalSpy refreshed(&session, &Session::refreshed);
        session.setJudgement({Judgement::Scope::Pending});
        QCOMPARE(refreshed.size(), 1);
        QCOMPARE(safety(), Safety::Pending);
        session.setJudgement({Judgement::Scope::LeadersOnly});
        QCOMPARE(safety(), Safety::NotJudged);
        raft::trace::Violated broken;
        broken.events = {50, 101};
        session.setJudgement({Judgement::Scope::Whole, {broken}});
        QCOMPARE(safety(), Safety::Holds); // it breaks later
        session.seekEvent(101);
        QCOMPARE(safety(), Safety::Broken);
        broken.assumption = 1;
        session.setJudgement({Judgement::Scope::Whole, {broken}});
        QCOMPARE(safety(), Safety::AssumptionBroken);
        session.open(nullptr, trace);
        QCOMPARE(safety(), Safety::Holds); // another one
    }

    void selectionTellsOfChangesOnly()
    {
        Session session;
        QSignalSpy changed(&session, &Session::selectionChanged);
        session.select(ui::NodeRef{raft::NodeId("S2")});
        session.select(ui::NodeRef{raft::NodeId("S2")});
        QCOMPARE(changed.size(), 1);
        QCOMPARE(session.selectedNode(), std::optional(raft::NodeId("S2")));
        session.select(ui::EntryRef{raft::NodeId("S3"), raft::Index(4)});
        QCOMPARE(session.selectedNode(), std::optional(raft::NodeId("S3")));
    }

private:
    std::shared_ptr<raft::trace::TraceStore> trace;
    std::shared_ptr<FakeCluster> cluster;
};

RAFTARIUM_TEST(SessionTest, QCoreApplication)

} // namespace tst_session

#include "tst_session.moc"
