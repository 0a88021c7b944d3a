// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/support/testclass.h"
#include "tests/ui/logs/longlogs.h"
#include "ui/logs/logsgeometry.h"

namespace tst_logsgeometry {

using namespace raft;
using namespace raft::trace;
using namespace ui::logs;
using ui::test::clusterOf;
using ui::test::entryOf;

class LogsGeometryTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aLongLogShowsRunsAndWhereAShortOneEnds()
    {
        ClusterState state = clusterOf(2);
        for (std::uint64_t i = 1; i <= 200; ++i) {
            state.nodes[0].log.append(entryOf(i <= 195 ? 11 : 12));
            if (i <= 30)
                state.nodes[1].log.append(entryOf(11));
        }
        const Layout layout = layOut(state, {}, {440, 300}, 190 * Measures().pitch(), 0);
        QVERIFY(layout.rows[0].showsRuns && layout.rows[0].endsBefore.isZero());
        const std::vector<CellShape> runs = runsOf(layout.rows[0].cells);
        QCOMPARE(runs.size(), 2U);
        QCOMPARE(runs[1].index, Index(196));
        QCOMPARE(runs[1].rect.right(), layout.rows[0].cells.back().rect.right());
        QCOMPARE(layout.rows[1].endsBefore, Index(30));
    }

    void aDeletedEntryStaysInItsCellAndARequestStandsUnderItsIndexes()
    {
        ClusterState state = clusterOf(2);
        for (const std::uint64_t term : {1U, 3U})
            state.nodes[0].log.append(entryOf(term));
        ui::scene::Scene scene;
        scene.news.overwrites[state.nodes[0].id].entries = {{Index(2), entryOf(2)}, {Index(3), entryOf(2)}};
        scene.strip = ui::scene::Strip{{.to = state.nodes[0].id, .prevLogIndex = Index(1), .prevLogTerm = Term(1), .entries = {entryOf(3)}}, "title"};
        Measures measures;
        measures.hasStrip = true;
        const Layout plain = layOut(state, measures, {440, 300}, 0, 0), layout = layOut(state, measures, {440, 300}, 0, 0, scene);
        const RowShape& row = layout.rows[0];
        QCOMPARE(row.overwritten.size(), 2U);
        QCOMPARE(row.overwritten[0].rect, row.cells[1].rect);
        QCOMPARE(row.cells[1].rect, plain.rows[0].cells[1].rect);
        QCOMPARE(layout.rows[1].top, plain.rows[1].top);
        QCOMPARE(layout.frames.at(0).rect, row.cells[0].rect);
        QCOMPARE(layout.strip.value().previous.value().rect.left(), row.cells[0].rect.left());
        QCOMPARE(layout.strip->entries.at(0).rect.left(), row.cells[1].rect.left());
        QVERIFY(layout.strip->entries[0].rect.top() > layout.rows[1].top + measures.rowHeight);
    }

    void aLabelTakesTheNearestFreePlaceOrNone()
    {
        const QRectF line(0, 0, 200, 10);
        QCOMPARE(placeLabel(40, 100, line, {}).center().x(), 100);
        QCOMPARE(placeLabel(40, 195, line, {}).right(), 200);
        QCOMPARE(placeLabel(40, 101, line, {{95, 0, 10, 10}}).left(), 108);
        QCOMPARE(placeLabel(40, 181, line, {{175, 0, 10, 10}}).right(), 172);
        QVERIFY(placeLabel(100, 100, line, {{95, 0, 10, 10}}).isEmpty());
    }

    void anIndexStandsInTheSameColumnEverywhere()
    {
        ClusterState state = clusterOf(3);
        for (NodeState& node : state.nodes) {
            for (int i = 0; i < 6; ++i)
                node.log.append(entryOf(1));
        }
        state.nodes[1].log = Log(Index(2), Term(1)); // its first two are in a snapshot
        state.nodes[1].log.append(entryOf(1));
        const Layout layout = layOut(state, {}, {440, 300}, 0, 0);
        const auto columnOf = [&](std::size_t row, std::uint64_t index) {
            for (const CellShape& cell : layout.rows[row].cells) {
                if (cell.index == Index(index))
                    return cell.rect.left();
            }
            return -1.0;
        };
        QVERIFY(columnOf(0, 3) > 0);
        QCOMPARE(columnOf(1, 3), columnOf(0, 3));
        QCOMPARE(columnOf(2, 3), columnOf(0, 3));
        QCOMPARE(columnOf(1, 2), -1.0);
        QCOMPARE(layout.rows[1].snapshotTo, Index(2));
        QCOMPARE(layout.rows[2].cells.size(), std::size_t(6));
    }

    void everyLeaderHasACrownAndKeepsItsRow()
    {
        ClusterState state = clusterOf(30);
        for (const std::size_t leader : {4U, 8U}) {
            state.nodes[leader].up = true;
            state.nodes[leader].role = Role::Leader;
            state.nodes[leader].currentTerm = Term(leader);
        }
        const Layout layout = layOut(state, {}, {440, 300}, 0, 0);
        QVERIFY(!layout.rows[0].isLeader && layout.rows[4].isLeader && layout.rows[8].isLeader);
    }

    void committedAndDurableEntriesAreToldApart()
    {
        ClusterState state = clusterOf(3);
        for (NodeState& node : state.nodes)
            node.up = true;
        NodeState& leader = state.nodes[0];
        leader.role = Role::Leader;
        leader.currentTerm = Term(2);
        for (const std::uint64_t term : {1U, 1U, 2U})
            leader.log.append(entryOf(term));
        leader.commitIndex = Index(1);
        leader.durableIndex = Index(2);
        for (const std::uint64_t term : {1U, 1U, 1U, 1U})
            state.nodes[1].log.append(entryOf(term));
        const Layout layout = layOut(state, {}, {440, 300}, 0, 0);
        const RowShape& own = layout.rows[0];
        QVERIFY(own.isLeader);
        QVERIFY(own.cells[0].committed && !own.cells[1].committed);
        QVERIFY(own.cells[1].durable && !own.cells[2].durable);
        const RowShape& other = layout.rows[1];
        QCOMPARE(layout.subjectAt(other.cells[2].rect.center(), {}), ui::Subject(ui::EntryRef{NodeId("S2"), Index(3)}));
        QCOMPARE(layout.subjectAt({4, other.top + 10}, {}), ui::Subject(ui::NodeRef{NodeId("S2")}));
    }

    // After a restart nobody knows of a commit, and whoever is down has not been read.
    void withoutALeaderTheMostUpToDateOfThoseThatRunIsComparedWith()
    {
        ClusterState state = clusterOf(4);
        for (NodeState& node : state.nodes)
            node.up = node.id != NodeId("S1");
        for (const std::size_t node : {1U, 2U, 3U})
            state.nodes[node].log.append(entryOf(1));
        state.nodes[2].log.append(entryOf(2));
        QCOMPARE(comparedWith(state)->id, NodeId("S3"));
        state.nodes[3].commitIndex = Index(1);
        QCOMPARE(comparedWith(state)->id, NodeId("S4"));
    }

    void onlyWhatIsInSightIsLaidOut()
    {
        ClusterState state = clusterOf(1);
        const EntryPtr entry = entryOf(1);
        for (int i = 0; i < 1'000'000; ++i)
            state.nodes[0].log.append(entry);
        const Measures measures;
        const double width = contentWidth(lastIndexOf(state), measures);
        QVERIFY(width > 1e6 * measures.cell);
        const Layout layout = layOut(state, measures, {440, 300}, width - 440, 0);
        QVERIFY(layout.rows[0].cells.size() <= 16);
        QVERIFY(layout.rows[0].cells.size() >= 8);
        QCOMPARE(layout.rows[0].cells.back().index, Index(1'000'000));
        QVERIFY(layout.ticks.size() <= 16);
    }

    void theEndOfALogWithVeryLargeIndexesCanBeReached()
    {
        ClusterState state = clusterOf(1);
        const Index base(1'798'572'518'098'578);
        state.nodes[0].log = Log(base, Term(1));
        for (int i = 0; i < 3; ++i)
            state.nodes[0].log.append(entryOf(1));
        Measures measures;
        measures.skipped = skippedFor(lastIndexOf(state));
        const double width = contentWidth(lastIndexOf(state), measures);
        QVERIFY(width < 1e9);
        const Layout layout = layOut(state, measures, {440, 300}, width - 440, 0);
        QCOMPARE(layout.rows[0].cells.size(), 3);
        QCOMPARE(layout.rows[0].cells[0].index, base.next());
        QCOMPARE(layout.rows[0].cells[0].rect.left(), 440 - (3 + measures.emptyColumns) * measures.pitch());
        QCOMPARE(skippedFor(Index(10'000'000)), 0);
    }

    void fiftyLongLogsCostNoMoreThanWhatIsInSight()
    {
        const ClusterState state = ui::test::longLogs(50, 1'000'000);
        const Measures measures;
        const Layout layout = layOut(state, measures, {440, 300}, 500'000 * measures.pitch(), 20 * measures.rowHeight);
        QCOMPARE(layout.rows.size(), std::size_t{50});
        std::size_t cells = 0;
        for (const RowShape& row : layout.rows)
            cells += row.cells.size();
        QVERIFY2(cells > 50 && cells < 9 * 16, qPrintable(QString::number(cells)));
        QCOMPARE(layout.rows[0].cells.size(), std::size_t{0}); // scrolled away
        QCOMPARE(layout.rows[22].cells.front().index, Index(500'001));
    }

    // A log keeps some entries that the snapshot covers already: where it was cut is not where the snapshot ends.
    void theSnapshotEndsWhereItSaysAndNotWhereTheLogWasCut()
    {
        ClusterState state = ui::test::longLogs(2, 12);
        state.nodes[0].log.compactTo(Index(5));
        state.nodes[0].snapshot = SnapshotView{Index(7), Term(1), 0, 0, {}, {}};
        state.nodes[1].snapshot = SnapshotView{Index(3), Term(1), 0, 0, {}, {}};
        const Layout layout = layOut(state, {}, {640, 300}, 0, 0);
        const RowShape& cut = layout.rows[0];
        QCOMPARE(cut.foldedTo, Index(5));
        QCOMPARE(cut.snapshotTo, Index(7));
        QCOMPARE(cut.cells.front().index, Index(6));
        QVERIFY(cut.snapshotEnd > cut.cells[1].rect.right() && cut.snapshotEnd < cut.cells[2].rect.left());
        const RowShape& whole = layout.rows[1];
        QVERIFY(whole.foldedTo.isZero()); // and its snapshot is seen all the same
        QVERIFY(whole.snapshotEnd > whole.cells[2].rect.right());
        QCOMPARE(layout.snapshotAt({whole.snapshotEnd, whole.cells[2].rect.center().y()}), &whole);
    }

    void aSnapshotThatArrivesShowsHowMuchIsHere()
    {
        ClusterState state = ui::test::longLogs(2, 12);
        state.nodes[1].log = Log();
        state.nodes[1].incoming = ChunksView{Index(10), Term(1), NodeId("S1"), 300, 1'200, {}};
        const Layout layout = layOut(state, {}, {640, 300}, 0, 0);
        QVERIFY(!layout.rows[0].arriving);
        QVERIFY(layout.rows[1].arriving);
        QCOMPARE(layout.rows[1].arriving->share, 0.25);
        QCOMPARE(layout.rows[1].arriving->rect.right(), layout.rows[0].cells[9].rect.right());
    }

    void aWideCellCarriesItsEntry()
    {
        const ClusterState state = ui::test::longLogs(1, 8);
        Measures measures;
        QVERIFY(!layOut(state, measures, {440, 300}, 0, 0).rows[0].cells[0].entry);
        measures.notation.command = Notation::Command::Beside;
        const Layout layout = layOut(state, measures, {440, 300}, 0, 0);
        QCOMPARE(layout.rows[0].cells[0].entry, state.nodes[0].log.at(Index(1)));
        QCOMPARE(layout.rows[0].cells[1].rect.left() - layout.rows[0].cells[0].rect.left(), measures.pitch());
    }
};

RAFTARIUM_TEST(LogsGeometryTest, QCoreApplication)

} // namespace tst_logsgeometry

#include "tst_logsgeometry.moc"
