// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/cluster/lab/lab.h"
#include "tests/support/syntheticcluster.h"
#include "tests/support/testclass.h"
#include "tests/support/tracebuilder.h"
#include "tests/ui/session/fakecluster.h"
#include "ui/events/headline.h"
#include "ui/session/session.h"
#include "ui/theme/thememanager.h"

#include <QSignalSpy>

namespace tst_headline {

using namespace raft;
using raft::test::TraceBuilder;

class HeadlineTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void whileTheRunPlaysTheUsersCommitsAreToldAndStay()
    {
        namespace command = cluster::command;
        cluster::Lab lab(cluster::LabOptions{});
        lab.runUntil(Time(500'000));
        const auto fake = std::make_shared<ui::test::FakeCluster>(lab.trace());
        fake->reading = {lab.now(), 1.0, true, false};
        ui::Session session;
        ui::ThemeManager themes;
        ui::Headline headline(session, themes);
        headline.show();
        session.open(fake, lab.trace());
        const auto inOneFrame = [&](const std::vector<cluster::Command>& commands) {
            for (const cluster::Command& given : commands) {
                QVERIFY(lab.give(given));
                lab.runUntil(lab.now() + Duration(100'000));
            }
            fake->reading = {lab.now(), 1.0, false, false};
            Q_EMIT fake->clockChanged();
            QTRY_COMPARE(session.state().n, lab.trace()->size());
            Q_EMIT session.refreshed();
        };
        const auto appendBy = [](const char* client, const char* entry) { return command::AppendCommand{NodeId("leader"), client, {entry}, {}, {}}; };
        inOneFrame({appendBy("you", "set x 1"), appendBy("you", "set x 2"), appendBy("other", "set x 3")});
        const QString told = headline.sentence();
        QVERIFY2(told.contains(QRegularExpression("^S. commits entries 2 to 3:")), qPrintable(told));
        inOneFrame({command::TakeSnapshot{NodeId("leader")}});
        QCOMPARE(headline.sentence(), told);
        inOneFrame({command::KillLeader{}});
        QTRY_VERIFY(headline.sentence().startsWith("No commits for")); // Only an outage takes their place.
    }

    // An alert bears the name of the widget that raises it.
    void aNewLeaderALostOneAndABrokenPropertyAreHeard()
    {
        raft::test::SyntheticCluster cluster({.nodes = 5, .seed = 4, .betweenRequests = Duration(60'000)});
        const auto fake = std::make_shared<ui::test::FakeCluster>(cluster.trace());
        ui::Session session;
        ui::ThemeManager themes;
        ui::Headline headline(session, themes);
        session.open(fake, cluster.trace());
        const auto goOn = [&](Time until) {
            cluster.runUntil(until);
            fake->reading = {until, 1.0, true, false};
            Q_EMIT fake->clockChanged();
            Q_EMIT fake->grown();
        };
        goOn(Time(500'000));
        const NodeId first = cluster.leader();
        QVERIFY(!first.isEmpty());
        QTRY_COMPARE(headline.accessibleName(), QStringLiteral("%1 is the leader of term 1.").arg(QString::fromStdString(first.toString())));
        cluster.begin(trace::fault::Down{first});
        goOn(Time(500'000));
        QTRY_VERIFY(headline.accessibleName().contains(QStringLiteral("There is no leader")));
        goOn(Time(1'200'000));
        QTRY_VERIFY(headline.accessibleName().startsWith(QString::fromStdString(cluster.leader().toString()) + QStringLiteral(" is the leader of term")));
        cluster.trace()->append(Time(1'200'000), {}, trace::Violated{});
        goOn(Time(1'200'000));
        QTRY_VERIFY(headline.accessibleName().contains(QStringLiteral("Property violated")));

        // Whoever looks back is told nothing of the kind.
        const QString last = headline.accessibleName();
        QSignalSpy refreshed(&session, &ui::Session::refreshed);
        session.seek(Time(450'000));
        QTRY_VERIFY(refreshed.count() > 0);
        QCOMPARE(headline.accessibleName(), last);

        // Lessons and recordings go forward without following a cluster.
        for (const bool isRecording : {false, true}) {
            if (isRecording)
                session.open(nullptr, cluster.trace());
            const auto heardAt = [&](std::uint64_t event) {
                headline.setAccessibleName({});
                session.seekEvent(event);
                Q_EMIT session.refreshed();
                return headline.accessibleName();
            };
            const std::uint64_t violation = cluster.trace()->size();
            QCOMPARE(heardAt(1), QString());
            QVERIFY(heardAt(violation - 1).contains(QStringLiteral("is the leader of term")));
            QCOMPARE(heardAt(violation), last);
            QCOMPARE(heardAt(violation), QString());
        }
    }

    // Long after the last thing that mattered, and at once when somebody looks back.
    void whileALeaderLeadsItIsNeverSaidThatTheNodesWait()
    {
        raft::test::SyntheticCluster cluster({.nodes = 5, .seed = 4, .betweenRequests = Duration(60'000'000)});
        cluster.runUntil(Time(500'000));
        const NodeId leader = cluster.leader();
        QVERIFY(!leader.isEmpty());
        for (int i = 0; i < 5'000; ++i)
            cluster.trace()->append(Time(500'000 + i), leader, trace::TimerSet{});
        const auto fake = std::make_shared<ui::test::FakeCluster>(cluster.trace());
        fake->reading = {cluster.trace()->lastTime(), 1.0, true, false};
        ui::Session session;
        ui::ThemeManager themes;
        ui::Headline headline(session, themes);
        session.open(fake, cluster.trace());
        QTRY_COMPARE(headline.sentence(), QStringLiteral("%1 is the leader of term 1.").arg(QString::fromStdString(leader.toString())));
        std::uint64_t elected = 0, committed = 0;
        cluster.trace()->forEach(1, cluster.trace()->size(), [&](const trace::Event& event) {
            const auto* role = std::get_if<RoleChanged>(&event.body);
            if (role && role->to == Role::Leader)
                elected = event.n;
            if (std::holds_alternative<CommitAdvanced>(event.body) && event.node == leader)
                committed = event.n;
            return committed == 0;
        });
        session.seekEvent(committed);
        QTRY_VERIFY2(headline.sentence().contains(QStringLiteral("commits")), qPrintable(headline.sentence()));
        session.seekEvent(elected);
        QTRY_VERIFY2(headline.sentence().contains(QStringLiteral("becomes leader")), qPrintable(headline.sentence()));
        session.follow(); // more has happened since than is looked at
        QTRY_COMPARE(headline.sentence(), QStringLiteral("%1 is the leader of term 1.").arg(QString::fromStdString(leader.toString())));
        QVERIFY(headline.explanation().contains(QStringLiteral("kill the leader")));
        for (int i = 0; i < 5'000; ++i)
            cluster.trace()->append(Time(510'000 + i), leader, i == 0 ? trace::EventBody(trace::Stopped{}) : trace::EventBody(trace::TimerSet{}));
        fake->reading = {cluster.trace()->lastTime(), 1.0, true, false};
        Q_EMIT fake->clockChanged();
        Q_EMIT fake->grown();
        QTRY_VERIFY2(headline.sentence().startsWith(QStringLiteral("No commits for 5 ms so far")), qPrintable(headline.sentence()));
        QVERIFY(!headline.explanation().contains(QStringLiteral("kill")));
    }

    void theHintFollowsTheClockAndAnOldCaptionStaysOnlyIfSelected()
    {
        raft::test::SyntheticCluster cluster({.nodes = 3, .seed = 4, .betweenRequests = Duration(60'000'000)});
        const auto fake = std::make_shared<ui::test::FakeCluster>(cluster.trace());
        ui::Session session;
        ui::ThemeManager themes;
        ui::Headline headline(session, themes);
        session.open(fake, cluster.trace());
        const auto goOn = [&](Time until, bool isPaused) {
            cluster.runUntil(until);
            fake->reading = {until, 0.001, isPaused, false};
            Q_EMIT fake->clockChanged();
            Q_EMIT fake->grown();
        };
        goOn(Time(1), false);
        QTRY_VERIFY2(headline.explanation().endsWith(u"Space to pause."), qPrintable(headline.explanation()));
        goOn(Time(1), true);
        QTRY_VERIFY2(headline.explanation().endsWith(u"Space to continue."), qPrintable(headline.explanation()));
        goOn(Time(700'000), true);
        QTRY_VERIFY2(headline.sentence().contains(u"accepted"), qPrintable(headline.sentence()));
        const QString current = headline.sentence();
        QVERIFY(current.startsWith(u'S'));
        const std::uint64_t told = headline.shownEvent();
        goOn(Time(3'000'000), true);
        QTRY_VERIFY2(headline.sentence().endsWith(u" is the leader of term 1.") && headline.date().isEmpty(), qPrintable(headline.sentence()));
        session.select(ui::EventRef{told});
        QTRY_VERIFY2(headline.date().startsWith(u"Earlier, at 0.") && headline.sentence() == current, qPrintable(headline.sentence()));
    }

    // No command comes here, so only the rule can end a sentence before it has been read.
    void aSentenceGoesWhenItIsUndone_data()
    {
        namespace fault = trace::fault;
        using Bodies = std::vector<std::pair<const char*, trace::EventBody>>;
        QTest::addColumn<Bodies>("events"); // The last but one is told, and then the last one comes.
        QTest::addColumn<bool>("stays");
        const trace::FaultBegan loss{1, fault::Loss{{}, {}, 100'000}}, sameLoss{2, loss.fault}, otherLoss{2, fault::Loss{{NodeId("S1")}, {}, 5}};
        const RoleChanged campaigns{Role::Follower, Role::Candidate, Term(1), {}}, wins{Role::Candidate, Role::Leader, Term(1), why::ElectionWon{2, 2}};
        const TermChanged term{Term(0), Term(1), {}};
        const VoteDecided vote{NodeId("S1"), Term(1), true, false, why::LogUpToDate{}};
        QTest::newRow("a restart") << Bodies{{"S1", term}, {"S3", trace::Stopped{}}, {"S3", trace::Started{}}} << false;
        QTest::newRow("another crash") << Bodies{{"S3", trace::Stopped{}}, {"S2", trace::Stopped{}}} << true;
        QTest::newRow("a resumption") << Bodies{{"S3", trace::Paused{}}, {"S3", trace::Resumed{}}} << false;
        QTest::newRow("a healing") << Bodies{{"", loss}, {"", trace::FaultHealed{1}}} << false;
        QTest::newRow("another fault") << Bodies{{"", loss}, {"", otherLoss}} << true;
        QTest::newRow("the next round") << Bodies{{"", loss}, {"", trace::FaultHealed{1}}, {"", sameLoss}} << false;
        QTest::newRow("another fault after healing") << Bodies{{"", loss}, {"", trace::FaultHealed{1}}, {"", otherLoss}} << true;
        QTest::newRow("a won election") << Bodies{{"S1", term}, {"S1", campaigns}, {"S1", wins}} << false;
        QTest::newRow("a vote in it") << Bodies{{"S1", term}, {"S1", campaigns}, {"S2", vote}, {"S1", wins}} << false;
        const RoleChanged asks{Role::Follower, Role::PreCandidate, Term(0), {}};
        const VoteDecided denial{NodeId("S1"), Term(1), false, true, why::LogBehind{}};
        QTest::newRow("a denied pre-vote") << Bodies{{"S1", asks}, {"S2", denial}, {"S1", trace::Stopped{}}} << false;
        QTest::newRow("another vote") << Bodies{{"S1", term}, {"S1", campaigns}, {"S2", vote}, {"S3", vote}} << true;
    }
    void aSentenceGoesWhenItIsUndone()
    {
        using Bodies = std::vector<std::pair<const char*, trace::EventBody>>;
        QFETCH(const Bodies, events);
        QFETCH(const bool, stays);
        for (const double rate : {0.01, 1.0, 10.0}) {
            TraceBuilder t({"S1", "S2", "S3"});
            t.startAll();
            const auto store = std::make_shared<trace::TraceStore>(t.header);
            for (const trace::Event& event : t.events)
                store->append(event.t, event.node, event.body);
            const auto fake = std::make_shared<ui::test::FakeCluster>(store);
            ui::Session session;
            ui::ThemeManager themes;
            ui::Headline headline(session, themes);
            headline.show();
            session.open(fake, store);
            for (std::size_t i = 0; i < events.size(); ++i) {
                const Time at = store->lastTime() + Duration(1'000);
                const std::uint64_t n = store->append(at, NodeId(events[i].first), events[i].second);
                fake->reading = {at, rate, i + 2 < events.size(), false};
                Q_EMIT fake->clockChanged();
                Q_EMIT fake->grown();
                QTRY_COMPARE(session.state().n, n);
                Q_EMIT session.refreshed();
                if (i + 2 >= events.size())
                    QCOMPARE(headline.shownEvent(), i + 1 == events.size() && stays ? n - 1 : n);
            }
        }
    }

    // At speed more happens between two looks than is looked at: then old news gives way to what is true now.
    void oldNewsGivesWayWhenMuchWasMissed()
    {
        raft::test::SyntheticCluster cluster({.nodes = 5, .seed = 4, .betweenRequests = Duration(60'000'000)});
        cluster.runUntil(Time(1));
        const auto fake = std::make_shared<ui::test::FakeCluster>(cluster.trace());
        fake->reading = {cluster.trace()->lastTime(), 1.0, true, false};
        ui::Session session;
        ui::ThemeManager themes;
        ui::Headline headline(session, themes);
        session.open(fake, cluster.trace());
        QTRY_VERIFY2(headline.sentence().contains(QStringLiteral("start as followers")), qPrintable(headline.sentence()));
        cluster.runUntil(Time(500'000));
        for (int i = 0; i < 5'000; ++i)
            cluster.trace()->append(Time(500'000 + i), cluster.leader(), trace::TimerSet{});
        fake->reading = {cluster.trace()->lastTime(), 1.0, true, false};
        Q_EMIT fake->clockChanged();
        Q_EMIT fake->grown();
        QTRY_COMPARE(headline.sentence(), QStringLiteral("%1 is the leader of term 1.").arg(QString::fromStdString(cluster.leader().toString())));
    }

    void theExplanationFitsTheReason()
    {
        TraceBuilder t({"S1", "S2", "S3"});
        t.startAll();
        const auto cutOff = t.add("S1", RoleChanged{Role::Leader, Role::Follower, Term(2), why::QuorumLost{1, 2, Duration(150'000)}});
        const auto alive = t.add("S2", VoteDecided{NodeId("S3"), Term(3), false, false, why::LeaderAlive{NodeId("S1"), Duration(10'000), Duration(150'000)}});
        const auto behind = t.add("S2", VoteDecided{NodeId("S3"), Term(3), false, false, why::LogBehind{Term(1), Index(1), Term(2), Index(2)}});
        const auto removed = t.add("S3", LogTruncated{Index(1), why::Conflict{NodeId("S1"), Index(1), Term(1), Term(2)}});
        const auto vote = t.add("S2", VoteDecided{NodeId("S3"), Term(3), true, false, why::LogUpToDate{}});
        const auto elected = t.add("S3", RoleChanged{Role::Candidate, Role::Leader, Term(3), why::ElectionWon{2, 2}});
        trace::Requested request;
        request.client = "c";
        request.serial = 1;
        t.add("S3", request);
        const auto unknown = t.respond("S3", "c", 1, 0, trace::Outcome::Unknown);
        request.serial = 2;
        request.session = Index(1);
        t.add("S3", request);
        const auto inSession = t.respond("S3", "c", 2, 0, trace::Outcome::Unknown);
        t.add("", trace::RuleSwitched{"noOpAtTermStart", false});
        const auto last = t.add("", trace::RuleSwitched{"durableVote", false});
        const auto broken = t.add("", trace::Violated{});
        const auto store = std::make_shared<trace::TraceStore>(t.header);
        for (const trace::Event& event : t.events)
            store->append(event.t, event.node, event.body);
        ui::Session session;
        ui::ThemeManager themes;
        ui::Headline headline(session, themes);
        session.open(nullptr, store);
        const auto explained = [&](std::uint64_t n) {
            session.seekEvent(n);
            session.select(ui::EventRef{n});
            return headline.explanation();
        };
        QVERIFY(explained(cutOff).contains(QStringLiteral("Without a majority")));
        QVERIFY(explained(alive).contains(QStringLiteral("while they hear from a leader")));
        QVERIFY(explained(behind).contains(QStringLiteral("The log with the higher last term is more up-to-date")));
        QVERIFY(explained(removed).startsWith(QStringLiteral("These entries were never committed")));
        QVERIFY(explained(vote).contains(QStringLiteral("to disk before it replies")));
        QVERIFY(explained(elected).contains(QStringLiteral("Its first entry is a no-op")));
        QVERIFY(explained(unknown).contains(QStringLiteral("could execute it twice")));
        QVERIFY(explained(inSession).contains(QStringLiteral("takes effect once")));
        session.seekEvent(last); // what the rules that are off would do is not told
        session.select(ui::EventRef{vote});
        QVERIFY(headline.explanation().endsWith(QStringLiteral("first served.")));
        session.select(ui::EventRef{elected});
        QVERIFY(!headline.explanation().contains(QStringLiteral("first entry")));
        session.seekEvent(broken);
        session.select({});
        session.select(ui::EventRef{removed});
        QVERIFY2(headline.explanation().contains(QStringLiteral("may not hold here")), qPrintable(headline.explanation()));
    }
};

RAFTARIUM_TEST(HeadlineTest, QApplication)

} // namespace tst_headline

#include "tst_headline.moc"
