// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/cluster/lab/lab.h"
#include "raftcore/trace/history.h"
#include "tests/support/testclass.h"
#include "ui/branches/branchgeometry.h"
#include "ui/branches/firstdecision.h"
#include "ui/branches/firstdifference.h"
#include "ui/branches/statedifference.h"

namespace tst_branches {

using namespace ui::branches;
using raft::Time;
using raft::cluster::Lab;
using raft::cluster::LabOptions;
namespace command = raft::cluster::command;

namespace {

using Store = std::shared_ptr<const raft::trace::TraceStore>;

// A trace of so many events, one a millisecond; from event `from` on they differ by `mark`.
Store notes(std::uint64_t events, std::uint64_t from = 0, const char* mark = "")
{
    auto store = std::make_shared<raft::trace::TraceStore>(raft::trace::Header{});
    for (std::uint64_t n = 1; n <= events; ++n)
        store->append(Time(static_cast<std::int64_t>(n) * 1'000), {}, raft::trace::Noted{from > 0 && n >= from ? mark : "same"});
    return store;
}

std::uint64_t differenceOf(const Store& left, const Store& right, std::uint64_t knownSame = 0)
{
    FirstDifference difference;
    difference.open(left, right, knownSame);
    while (difference.work(100)) { }
    const auto found = difference.found();
    return found ? std::max(found->left, found->right) : 0;
}

// What one node does at which millisecond.
using Deeds = std::vector<std::pair<int, raft::trace::EventBody>>;
Store deeds(const Deeds& all, int lastsMs)
{
    raft::trace::Header header;
    header.electionTimeoutMax = std::chrono::milliseconds(100);
    auto store = std::make_shared<raft::trace::TraceStore>(header);
    for (const auto& [ms, body] : all)
        store->append(std::chrono::milliseconds(ms), raft::NodeId("S1"), body);
    store->append(std::chrono::milliseconds(lastsMs), {}, raft::trace::Noted{"the end"});
    return store;
}

std::optional<Parting> decisionOf(const Store& left, const Store& right)
{
    FirstDecision difference;
    difference.open(left, right);
    while (difference.work(2)) { }
    return difference.found();
}

raft::TermChanged term(std::uint64_t to) { return {raft::Term(to - 1), raft::Term(to), raft::why::Started{}}; }

struct Family { // first ─┬─ early ─── grandchild
    BranchTree tree; //   └─ late
    BranchId first, early, late, grandchild;
    Family()
    {
        first = tree.addRoot(QStringLiteral("First run"), notes(100));
        late = tree.add(first, 60, Time(60'000), notes(90));
        early = tree.add(first, 40, Time(40'000), notes(80));
        grandchild = tree.add(early, 70, Time(70'000), notes(85));
    }
};

} // namespace

class BranchesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void runsThatDifferInTimersPartWhereADecisionDiffers()
    {
        using raft::trace::TimerSet;
        const Store run = deeds({{1, TimerSet{}}, {5, term(1)}, {50, term(2)}, {60, term(3)}}, 900);
        // Later, behind other events, and for another reason: the same decisions.
        const Store late = deeds({{7, raft::TermChanged{raft::Term(), raft::Term(1), raft::why::HigherTerm{}}}, {70, term(2)}, {71, TimerSet{}}, {75, term(3)}}, 900);
        QVERIFY(!decisionOf(run, late));
        FirstDecision times;
        times.open(run, late);
        while (times.work(2)) { }
        QCOMPARE(times.shifted(), std::optional<Time>(std::chrono::milliseconds(5)));
        times.open(run, run);
        while (times.work(2)) { }
        QVERIFY(!times.shifted() && !times.found());
        const Store other = deeds({{5, term(1)}, {50, TimerSet{}}, {55, term(4)}}, 900);
        QCOMPARE(decisionOf(run, other), std::optional(Parting{3, 3, std::chrono::milliseconds(50)}));
        // One decides what the other never does.
        const Store quiet = deeds({{5, term(1)}}, 900);
        QCOMPARE(decisionOf(run, quiet), std::optional(Parting{3, 0, std::chrono::milliseconds(50)}));
        QCOMPARE(decisionOf(quiet, run), std::optional(Parting{0, 3, std::chrono::milliseconds(50)}));
        // It may still come: the other run has not gone on for a heartbeat interval.
        QVERIFY(!decisionOf(run, deeds({{5, term(1)}}, 90)));
    }

    void theSameDecisionLaterIsADifference()
    {
        const Deeds first{{5, term(1)}, {50, term(2)}};
        const Store run = deeds(first, 900);
        QCOMPARE(decisionOf(run, deeds({{5, term(1)}, {130, term(2)}}, 900)), std::optional(Parting{2, 2, std::chrono::milliseconds(50)}));
        // Whether it comes at all, the run that grows will tell.
        const auto growing = std::make_shared<raft::trace::TraceStore>(run->header());
        FirstDecision difference;
        difference.open(run, growing);
        const auto cameTo = [&](int ms) {
            while (difference.work(2, {Time{}, std::chrono::milliseconds(ms)})) { }
            return difference.found();
        };
        growing->append(std::chrono::milliseconds(5), raft::NodeId("S1"), term(1));
        QVERIFY(!cameTo(60));
        QCOMPARE(cameTo(120), std::optional(Parting{2, 0, std::chrono::milliseconds(50)}));
        growing->append(std::chrono::milliseconds(130), raft::NodeId("S1"), term(2));
        QCOMPARE(cameTo(130), std::optional(Parting{2, 2, std::chrono::milliseconds(50)}));
    }

    void aNodeThatStopsInOneRunOnlyPartsThem()
    {
        const raft::trace::EventBody stopped = raft::trace::Stopped{};
        const Store run = deeds({{5, term(1)}, {50, stopped}, {300, raft::trace::Started{}}}, 900);
        QVERIFY(!decisionOf(run, deeds({{6, term(1)}, {52, stopped}, {301, raft::trace::Started{}}}, 900)));
        QCOMPARE(decisionOf(run, deeds({{5, term(1)}}, 900)), std::optional(Parting{2, 0, std::chrono::milliseconds(50)}));
    }

    void branchesStandBelowTheirParentsInTheOrderOfTheirForks()
    {
        const Family family;
        const std::vector<Row> expected{{family.first, 0, 0}, {family.early, 1, 0}, {family.grandchild, 2, 1}, {family.late, 1, 0}};
        QCOMPARE(family.tree.rows(), expected);
        QCOMPARE(family.tree.current(), family.first);
        QCOMPARE(family.tree.find(family.late)->name, QStringLiteral("Branch 1"));
    }

    void whatTwoBranchesHaveInCommonEndsAtTheFirstForkBetweenThem()
    {
        const Family family;
        const auto common = [&](BranchId a, BranchId b) { return family.tree.lastCommon(a, b); };
        QCOMPARE(common(family.first, family.early), 40U);
        QCOMPARE(common(family.early, family.first), 40U);
        QCOMPARE(common(family.early, family.late), 40U);
        QCOMPARE(common(family.grandchild, family.late), 40U);
        QCOMPARE(common(family.grandchild, family.early), 70U);
        QCOMPARE(common(family.late, family.late), 90U);
    }

    void whoLosesItsParentGoesToTheOneAbove()
    {
        Family family;
        family.tree.setCurrent(family.early);
        family.tree.remove(family.early);
        QCOMPARE(family.tree.current(), family.first);
        QCOMPARE(family.tree.find(family.grandchild)->parent, family.first);
        QCOMPARE(family.tree.find(family.grandchild)->forkEvent, 40U); // there it left the first run
        QCOMPARE(family.tree.lastCommon(family.grandchild, family.late), 40U);
    }

    void withoutTheFirstRunItsOldestChildStandsForIt()
    {
        Family family;
        family.tree.remove(family.first);
        QCOMPARE(family.tree.current(), family.late);
        QCOMPARE(family.tree.find(family.late)->parent, 0U);
        QCOMPARE(family.tree.find(family.early)->parent, family.late);
        QCOMPARE(family.tree.find(family.early)->forkEvent, 40U);
        QCOMPARE(family.tree.lastCommon(family.late, family.grandchild), 40U);
        QCOMPARE(family.tree.rows().size(), std::size_t(3));
    }

    void aBranchKeepsItsNameWhenTheNewOneIsEmpty()
    {
        Family family;
        family.tree.rename(family.late, QStringLiteral("  without the cut "));
        QCOMPARE(family.tree.find(family.late)->name, QStringLiteral("without the cut"));
        family.tree.rename(family.late, QStringLiteral("   "));
        QCOMPARE(family.tree.find(family.late)->name, QStringLiteral("without the cut"));
    }

    void theTreeIsDrawnOnTheTimelinesScale()
    {
        const Family family;
        const Span span{Time(0), Time(100'000), 50, 1'050}; // ten pixels a millisecond
        const Measures measures;
        const Layout layout = layOut(family.tree, span, measures, QSizeF(1'100, 200), 0, [](const Branch& branch) { return branch.trace->lastTime(); });
        QCOMPARE(layout.branches.size(), std::size_t(4));
        const BranchShape& first = layout.branches[0];
        QCOMPARE(first.start.x(), 50.0);
        QCOMPARE(first.end.x(), 1'050.0);
        QVERIFY(!first.fork && first.isCurrent);
        const BranchShape& early = layout.branches[1];
        QCOMPARE(early.start.x(), 450.0);
        QCOMPARE(early.end.x(), 850.0);
        QCOMPARE(early.fork->x(), 450.0);
        QCOMPARE(early.fork->y(), first.start.y());
        QCOMPARE(early.start.y() - first.start.y(), measures.pitch);
        const BranchShape& late = layout.branches[3]; // its parent is three rows above
        QCOMPARE(late.start.y() - late.fork->y(), 3 * measures.pitch);
        for (const BranchShape& shape : layout.branches) {
            QVERIFY(shape.name.left() >= span.left && shape.name.right() <= span.right);
            QCOMPARE(branchAt(layout, shape.area.center()), shape.id);
        }
        QCOMPARE(branchAt(layout, QPointF(100, layout.content + 10)), 0U);
    }

    void whatLiesOutsideOfTheRangeIsCutOff()
    {
        const Family family;
        const Span span{Time(45'000), Time(65'000), 0, 200};
        const Layout layout = layOut(family.tree, span, {}, QSizeF(220, 100), 0, [](const Branch& branch) { return branch.trace->lastTime(); });
        const BranchShape& early = layout.branches[1]; // began before, ends behind
        QVERIFY(!early.begins && !early.ends && !early.fork);
        QCOMPARE(early.start.x(), 0.0);
        QCOMPARE(early.end.x(), 200.0);
        QVERIFY(layout.branches[3].fork); // forked at 60 ms
    }

    void theFirstDifferenceIsFoundWhereverItIs_data()
    {
        QTest::addColumn<qulonglong>("from");
        for (const qulonglong from : {1U, 2U, 255U, 256U, 257U, 300U, 512U, 999U, 1'000U})
            QTest::addRow("%llu", from) << from;
    }

    void theFirstDifferenceIsFoundWhereverItIs()
    {
        QFETCH(qulonglong, from);
        QCOMPARE(differenceOf(notes(1'000), notes(1'000, from, "other")), from);
        QCOMPARE(differenceOf(notes(1'000, from, "other"), notes(1'200), from - 1), from);
    }

    void aRunThatIsOnlyLongerHasNoDifferenceYet()
    {
        QCOMPARE(differenceOf(notes(1'000), notes(400)), 0U);
        auto shorter = std::make_shared<raft::trace::TraceStore>(raft::trace::Header{});
        FirstDifference difference;
        difference.open(notes(10), shorter, 0);
        QVERIFY(!difference.work(100));
        for (int n = 1; n <= 7; ++n)
            shorter->append(Time(n * 1'000), {}, raft::trace::Noted{n == 7 ? "other" : "same"});
        QVERIFY(!difference.work(100));
        QCOMPARE(difference.found(), std::optional(Parting{7, 7, Time(7'000)}));
    }

    void aForkPartsFromItsParentWhereSomethingElseIsDone()
    {
        LabOptions options;
        options.seed = 7;
        Lab lab(options);
        lab.runUntil(Time(1'000'000));
        const std::uint64_t n = lab.trace()->size();
        const std::unique_ptr<Lab> fork = raft::cluster::forkLab(lab, n);
        QVERIFY(fork);
        QVERIFY(fork->give(command::KillLeader{}));
        fork->runUntil(Time(2'000'000));
        lab.runUntil(Time(2'000'000));
        const std::uint64_t parted = differenceOf(lab.trace(), fork->trace(), n);
        // What parts them is the command; what the other run does next is no answer to it.
        FirstDifference difference;
        difference.open(lab.trace(), fork->trace(), n);
        QVERIFY(!difference.work(100));
        raft::trace::Event told;
        QVERIFY(fork->trace()->read(parted, told));
        QCOMPARE(difference.found(), std::optional(Parting{0, parted, told.t}));
        QVERIFY2(parted > n && parted <= n + 2, qPrintable(QString::number(parted)));
        QCOMPARE(differenceOf(lab.trace(), fork->trace()), parted); // the same when nothing is known before
        raft::trace::History left(lab.trace()), right(fork->trace());
        QVERIFY(differingNodes(left.stateAfter(n), right.stateAfter(n)).empty());
        QVERIFY(!differingNodes(left.stateAfter(left.store().size()), right.stateAfter(right.store().size())).empty());
    }

    void anInterventionKnowsWhereItWasDoneAndWhetherItWasRefused()
    {
        LabOptions options;
        options.seed = 3;
        Lab lab(options);
        lab.runUntil(Time(500'000));
        const std::uint64_t before = lab.trace()->size();
        QVERIFY(lab.give(command::KillNode{raft::NodeId("S2")}));
        QVERIFY(!lab.give(command::KillNode{raft::NodeId("S2")})); // it is down
        const auto schedule = lab.schedule();
        QCOMPARE(schedule.size(), std::size_t(2));
        QCOMPARE(schedule[0].events, before);
        QVERIFY(schedule[0].byHand && !schedule[0].refused && schedule[1].refused);
        // Undone: the fork at that place does not have it.
        const std::unique_ptr<Lab> undone = raft::cluster::forkLab(lab, schedule[0].events);
        QVERIFY(undone);
        QVERIFY(undone->schedule().empty());
        QCOMPARE(undone->trace()->size(), before);
    }
};

RAFTARIUM_TEST(BranchesTest, QCoreApplication)

} // namespace tst_branches

#include "tst_branches.moc"
