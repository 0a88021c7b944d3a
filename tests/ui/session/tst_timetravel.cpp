// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/cluster/lab/labcluster.h"
#include "raftcore/analysis/narration/labels.h"
#include "raftcore/analysis/narration/steps.h"
#include "tests/support/synthetictrace.h"
#include "tests/support/testclass.h"
#include "tests/ui/session/fakecluster.h"
#include "ui/session/session.h"

#include <QSignalSpy>

namespace tst_timetravel {

using namespace raft::trace;
using raft::Time;
using raft::cluster::LabCluster;
using ui::Bookmark;
using ui::Bookmarks;
using ui::Session;
using ui::Waypoint;
using ui::test::FakeCluster;
namespace command = raft::cluster::command;

namespace {

// What a waypoint is, said once more and plainly.
bool is(Waypoint kind, const Event& event, raft::Term& highestTerm, raft::Index& highestCommit)
{
    const auto* term = std::get_if<raft::TermChanged>(&event.body);
    const auto* role = std::get_if<raft::RoleChanged>(&event.body);
    const auto* commit = std::get_if<raft::CommitAdvanced>(&event.body);
    const bool isNewTerm = term && term->to > highestTerm, isNewCommit = commit && commit->to > highestCommit;
    highestTerm = isNewTerm ? term->to : highestTerm;
    highestCommit = isNewCommit ? commit->to : highestCommit;
    switch (kind) {
    case Waypoint::Event: return true;
    case Waypoint::Message: return std::holds_alternative<PacketDelivered>(event.body) || std::holds_alternative<PacketLost>(event.body);
    case Waypoint::Term: return isNewTerm;
    case Waypoint::Election: return role && role->to == raft::Role::Candidate;
    case Waypoint::Leader: return role && role->to == raft::Role::Leader;
    case Waypoint::Commit: return isNewCommit;
    case Waypoint::Fault: return std::holds_alternative<FaultBegan>(event.body) || std::holds_alternative<FaultHealed>(event.body);
    case Waypoint::Violation: return std::holds_alternative<Violated>(event.body);
    }
    return false;
}

std::vector<std::uint64_t> all(Waypoint kind, const TraceStore& store)
{
    std::vector<std::uint64_t> found;
    raft::Term highestTerm;
    raft::Index highestCommit;
    StepSplitter splitter(store.header());
    store.forEach(1, store.size(), [&](const Event& event) {
        const bool counts = splitter.partOf(event) == StepPart::First || (kind != Waypoint::Event && kind != Waypoint::Message);
        if (is(kind, event, highestTerm, highestCommit) && counts)
            found.push_back(event.n);
        return true;
    });
    return found;
}

} // namespace

class TimeTravelTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        trace = raft::test::syntheticElection();
        cluster = std::make_shared<FakeCluster>(trace);
        cluster->reading = {trace->lastTime(), 1.0 / 25, true, false};
    }

    void forwardAndBackGoOverTheSameWaypoints_data()
    {
        QTest::addColumn<int>("kind");
        const char* const names[] = {"event", "message", "term", "election", "leader", "commit", "fault", "violation"};
        for (const Waypoint kind : ui::allWaypoints)
            QTest::newRow(names[static_cast<int>(kind)]) << static_cast<int>(kind);
    }

    void forwardAndBackGoOverTheSameWaypoints()
    {
        QFETCH(int, kind);
        const auto what = static_cast<Waypoint>(kind);
        const std::vector<std::uint64_t> expected = all(what, *trace);
        const auto run = ui::indexOf(*trace);
        std::vector<std::uint64_t> forward, back;
        for (auto n = ui::nextWaypoint(run, what, 0); n; n = ui::nextWaypoint(run, what, *n))
            forward.push_back(*n);
        QCOMPARE(forward, expected);
        for (auto n = ui::previousWaypoint(run, what, trace->size() + 1); n; n = ui::previousWaypoint(run, what, *n))
            back.insert(back.begin(), *n);
        QCOMPARE(back, expected);
    }

    void aTraceThatGrowsIsReadOn()
    {
        auto store = std::make_shared<TraceStore>(trace->header());
        Session session;
        session.open(nullptr, store);
        QVERIFY(!ui::nextWaypoint(session.index(), Waypoint::Violation, 0));
        store->append(Time(1), {}, Noted{"a"});
        store->append(Time(2), {}, Violated{});
        session.follow();
        QCOMPARE(ui::nextWaypoint(session.index(), Waypoint::Violation, 0), std::optional<std::uint64_t>(2));
        QVERIFY(!ui::previousWaypoint(session.index(), Waypoint::Violation, 2));
        QVERIFY(!ui::nextWaypoint(session.index(), Waypoint::Violation, 2));
    }

    void aStepGoesByWhatWasChosen()
    {
        Session session;
        session.open(nullptr, trace);
        session.setStepBy(Waypoint::Leader);
        const std::vector<std::uint64_t> leaders = all(Waypoint::Leader, *trace);
        QVERIFY(!leaders.empty());
        session.stepForward();
        const ui::StepSpan elected = ui::RunSteps(session.index()).at(leaders.front()).value();
        QCOMPARE(session.state().n, elected.last);
        QSignalSpy refused(&session, &Session::commandRefused);
        session.stepBack(); // none before: it stays, and says so
        QCOMPARE(session.state().n, elected.last);
        QCOMPARE(refused.size(), 1);
        session.stepBackTo(Waypoint::Event);
        QCOMPARE(session.state().n, elected.first - 1);
    }

    void atTheNewestInstantAClusterGoesOnUntilItHappens()
    {
        Session session;
        session.open(cluster, trace);
        session.stepForwardTo(Waypoint::Commit);
        QVERIFY(cluster->last<command::Step>());
        QCOMPARE(cluster->last<command::Step>()->until, command::Step::Until::Commit);
        session.stepForwardTo(Waypoint::Violation);
        QCOMPARE(cluster->last<command::Step>()->until, command::Step::Until::Violation);
        const std::size_t given = cluster->commands.size();
        QSignalSpy refused(&session, &Session::commandRefused);
        session.stepForwardTo(Waypoint::Fault); // nobody makes one but the person
        QCOMPARE(cluster->commands.size(), given);
        QCOMPARE(refused.size(), 1);
    }

    void playingBackwardsComesToTheBeginning()
    {
        Session session;
        session.open(nullptr, trace);
        session.setRate(10);
        session.seek(Time(150'000));
        session.playBackwards();
        QVERIFY(session.isRunning() && session.isPlayingBackwards());
        QTRY_VERIFY(!session.isRunning());
        QCOMPARE(session.playhead(), Time(0));
        session.play();
        QVERIFY(session.isRunning() && !session.isPlayingBackwards());
    }

    void aLabWaitsWhileThePersonLooksBack()
    {
        raft::cluster::LabOptions options;
        std::shared_ptr<LabCluster> lab = std::move(*LabCluster::create(options, {1.0, false, Time(500'000)}));
        Session session;
        session.open(lab, lab->trace());
        QVERIFY(session.isLab());
        session.seek(Time(100'000));
        QTRY_VERIFY(lab->clock().paused);
        QVERIFY(session.isWaiting());
        session.follow();
        QTRY_VERIFY(!lab->clock().paused);
        QVERIFY(!session.isWaiting());
        session.submit(command::Pause{});
        QTRY_VERIFY(lab->clock().paused && session.isClusterPaused());
        session.stepForwardTo(Waypoint::Violation); // none comes
        QVERIFY(session.isRunning());
        session.seek(Time(100'000));
        QTRY_VERIFY(!lab->clock().stepping);
        QVERIFY(!session.isWaiting());
    }

    void aLabAtFullSpeedIsFoldedInPortionsAndWaitsForItsViewer()
    {
        raft::cluster::LabOptions options;
        std::shared_ptr<LabCluster> lab = std::move(*LabCluster::create(options, {LabCluster::fastest, true, {}}));
        Session session;
        session.open(lab, lab->trace());
        lab->submit(command::Resume{}); // Until it has a viewer, a Lab has no limit.
        while (lab->trace()->size() < LabCluster::lead) // The event loop stands still, so a backlog builds up.
            QThread::msleep(5);
        std::uint64_t folded = 0;
        std::uint64_t largestPortion = 0;
        connect(&session, &Session::frameChanged, &session, [&] {
            largestPortion = std::max(largestPortion, session.state().n - std::exchange(folded, session.state().n));
        });
        QTRY_VERIFY_WITH_TIMEOUT(session.state().n > LabCluster::lead, 60'000);
        QVERIFY2(largestPortion > 0 && largestPortion < LabCluster::lead * 3 / 4, qPrintable(QString::number(largestPortion)));
        disconnect(&session, &Session::frameChanged, &session, nullptr);
        QVERIFY(lab->trace()->size() <= session.state().n + LabCluster::lead + 10'000);
        session.pause();
        QTRY_VERIFY(lab->clock().paused);
        QTRY_COMPARE_WITH_TIMEOUT(session.state().n, lab->trace()->size(), 60'000);
        QTRY_VERIFY(!session.isCatchingUp());
    }

    void aPauseShowsTheMomentAtWhichTheClusterStops()
    {
        cluster->reading = {trace->lastTime() - Time(40'000), 1, false, false};
        Session session;
        session.open(cluster, trace);
        QTRY_VERIFY(!session.isCatchingUp());
        session.pause();
        cluster->reading = {trace->lastTime(), 1, true, false};
        Q_EMIT cluster->clockChanged();
        QTRY_COMPARE(session.state().n, trace->size());
    }

    void aPictureThatIsFarBehindPausesAtWhatItShows()
    {
        const Time shown = trace->lastTime() / 2;
        cluster->reading = {shown, 1, false, false};
        Session session;
        session.open(cluster, trace);
        const std::uint64_t n = session.state().n;
        session.pause();
        QVERIFY(cluster->last<command::Pause>());
        cluster->reading = {trace->lastTime(), 1, true, false};
        Q_EMIT cluster->clockChanged();
        QVERIFY(QSignalSpy(&session, &Session::refreshed).wait());
        QCOMPARE(session.playhead(), shown);
        session.stepForward();
        QCOMPARE(session.state().n, ui::RunSteps(session.index()).after(n)->last);
        session.submit(command::HealAll{}); // without the question that a rewound session asks
        QVERIFY(cluster->last<command::HealAll>());
        QTRY_COMPARE(session.state().n, trace->size());
    }

    void anOutsideClusterIsNeverPausedOrSlowed()
    {
        cluster->isOutside = true;
        cluster->reading = {Time(1000), 1, false, false};
        Session session;
        session.open(cluster, trace);
        session.setRate(0.001);
        Q_EMIT cluster->clockChanged();
        QCOMPARE(session.rate(), 0.001);
        QVERIFY(session.isRunning() && !session.isFollowing());
        QTRY_VERIFY(session.playhead() > Time(1000));
        session.follow();
        QCOMPARE(session.rate(), 1.0);
        session.submit(command::Pause{});
        QVERIFY(!session.isRunning());
        const std::uint64_t n = session.state().n;
        session.stepForward();
        QCOMPARE(session.state().n, ui::RunSteps(session.index()).after(n)->last);
        QVERIFY(cluster->commands.empty());
    }

    void unsupportedAndForbiddenCommandsAreRefused()
    {
        cluster->isOutside = true;
        Session session;
        session.open(cluster, trace);
        const QSignalSpy refused(&session, &Session::commandRefused);
        session.submitAll({command::HealAll{}, command::Transfer{}});
        session.setCommandPolicy({[](const auto&) { return QStringLiteral("forbidden"); }});
        session.submit(command::HealAll{});
        QCOMPARE(refused.size(), 2);
        QCOMPARE(refused[0][0].toString(), QStringLiteral("unsupported"));
        QCOMPARE(refused[1][0].toString(), QStringLiteral("forbidden"));
        session.setCommandPolicy({{}, [](const auto&) { return true; }});
        session.submit(command::HealAll{});
        QVERIFY(cluster->commands.empty());
        session.setCommandPolicy({});
        session.submit(command::HealAll{});
        QVERIFY(cluster->last<command::HealAll>());
    }

    void aSeekIntoUnreadTimeArrivesWhenItIsRead()
    {
        const auto whole = raft::test::syntheticBusyCluster(5, 12'000, 3);
        const auto growing = std::make_shared<TraceStore>(whole->header());
        const auto readUpTo = [&](std::uint64_t n) {
            whole->forEach(growing->size() + 1, n, [&](const Event& event) { return growing->append(event) > 0; });
        };
        growing->setLoading({false, 0.1, whole->lastTime()});
        readUpTo(1000);
        Session session;
        connect(&session, &Session::frameChanged, this, [&] { QVERIFY(session.state().n <= session.index().size()); });
        const QSignalSpy finished(&session, &Session::readingFinished);
        session.open(nullptr, growing);
        session.open(nullptr, growing, session.takeHistory()); // as when another branch is shown meanwhile
        QCOMPARE(session.expectedEnd(), whole->lastTime());
        const Time middle = whole->lastTime() / 2;
        session.seek(middle);
        QVERIFY(session.playhead() < middle);
        readUpTo(whole->size() - 500);
        QTRY_COMPARE_WITH_TIMEOUT(session.playhead(), middle, 60'000);
        QCOMPARE(session.state().highestCommit, History(whole).stateAt(middle).highestCommit);
        session.follow();
        QVERIFY(session.isReading() && finished.isEmpty());
        readUpTo(whole->size());
        growing->setLoading({true, 1, whole->lastTime(), "remark"});
        QTRY_COMPARE_WITH_TIMEOUT(finished.size(), 1, 60'000);
        QCOMPARE(finished[0][0].toString(), QStringLiteral("remark"));
        QCOMPARE(session.state().n, whole->size());
    }

    void bookmarksStandInTheOrderOfTimeAndAreFoundFromAnywhere()
    {
        Bookmarks bookmarks;
        bookmarks.open(trace);
        QSignalSpy changed(&bookmarks, &Bookmarks::changed);
        const std::uint64_t late = bookmarks.add(90, Time(900), QStringLiteral("late"));
        const std::uint64_t early = bookmarks.add(10, Time(100), QStringLiteral("early"));
        QCOMPARE(bookmarks.add(10, Time(100), QStringLiteral("again")), early);
        QCOMPARE(changed.size(), 2);
        QCOMPARE(bookmarks.list().size(), std::size_t(2));
        QCOMPARE(bookmarks.list().front().name, QStringLiteral("early"));
        QCOMPARE(bookmarks.next(Time(100), 10)->id, late);
        QCOMPARE(bookmarks.previous(Time(900), 90)->id, early);
        QVERIFY(!bookmarks.next(Time(900), 90));
        bookmarks.rename(late, QStringLiteral(" the split vote "));
        QCOMPARE(bookmarks.find(late)->name, QStringLiteral("the split vote"));
        bookmarks.rename(late, QString());
        QCOMPARE(bookmarks.find(late)->name, QStringLiteral("the split vote"));
        bookmarks.remove(early);
        QVERIFY(!bookmarks.find(early));
    }

    void eachRunKeepsItsBookmarksAndAForkHasThoseBeforeIt()
    {
        const std::shared_ptr<const TraceStore> other = raft::test::syntheticElection();
        Bookmarks bookmarks;
        bookmarks.open(trace);
        bookmarks.add(10, Time(100), QStringLiteral("before"));
        bookmarks.add(90, Time(900), QStringLiteral("behind"));
        bookmarks.inherit(trace, other, 50);
        bookmarks.open(other);
        QCOMPARE(bookmarks.list().size(), std::size_t(1));
        QCOMPARE(bookmarks.list().front().name, QStringLiteral("before"));
        bookmarks.open(trace);
        QCOMPARE(bookmarks.list().size(), std::size_t(2));
        bookmarks.open(nullptr);
        QVERIFY(bookmarks.list().empty());
    }

private:
    std::shared_ptr<TraceStore> trace;
    std::shared_ptr<FakeCluster> cluster;
};

RAFTARIUM_TEST(TimeTravelTest, QCoreApplication)

} // namespace tst_timetravel

#include "tst_timetravel.moc"
