// SPDX-License-Identifier: MIT
#include <QtTest>

#include "tests/support/testclass.h"
#include "tests/ui/logs/longlogs.h"
#include "ui/logs/minimap.h"

namespace tst_minimap {

using namespace raft;
using namespace raft::trace;
using namespace ui::logs;
using ui::test::entryOf;
using ui::test::longLogs;

namespace {

constexpr int columns = 400;

// What a map that reads everything says.
void compareWithAFreshOne(const Minimap& kept, const ClusterState& state)
{
    Minimap fresh;
    fresh.update(state, columns);
    for (std::size_t i = 0; i < kept.lanes().size(); ++i) {
        const Minimap::Lane& lane = kept.lanes()[i];
        const Minimap::Lane& expected = fresh.lanes()[i];
        QCOMPARE(lane.terms.size(), expected.terms.size());
        for (std::size_t column = expected.readFrom; column < expected.terms.size(); ++column)
            QVERIFY2(lane.terms[column] == expected.terms[column], qPrintable(QStringLiteral("%1 %2").arg(i).arg(column)));
        QCOMPARE(lane.differsFrom, expected.differsFrom);
    }
}

} // namespace

class MinimapTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { all = longLogs(50, 1'000'000); }

    void fiftyLogsOfAMillionAreSampledAndThenKept()
    {
        ClusterState state = all;
        Minimap map;
        map.update(state, columns);
        QCOMPARE(map.lanes().size(), std::size_t{50});
        QVERIFY(map.entriesRead() <= 50 * columns);
        QVERIFY(map.capacity() >= 1'000'000 && map.capacity() <= 1'250'000);
        for (std::uint64_t term = 1; term <= 10; ++term) {
            const double x = map.xOf(Index(term * 100'000 - 50'000));
            QCOMPARE(map.lanes()[49].terms[static_cast<std::size_t>(x)], Term(term));
        }
        const std::uint64_t first = map.entriesRead();
        map.update(state, columns);
        QVERIFY2(map.entriesRead() - first <= 50 * 3, qPrintable(QString::number(map.entriesRead() - first)));
        for (NodeState& node : state.nodes) {
            for (int i = 0; i < 5'000; ++i)
                node.log.append(entryOf(11));
        }
        const std::uint64_t second = map.entriesRead();
        map.update(state, columns);
        QVERIFY(map.entriesRead() - second <= 50 * 6);
        compareWithAFreshOne(map, state);
    }

    void whatWasRewrittenIsReadAnew()
    {
        ClusterState state = all;
        state.nodes.resize(3);
        Minimap map;
        map.update(state, columns);
        state.nodes[1].log.truncateFrom(Index(700'000));
        const EntryPtr entry = entryOf(12);
        for (int i = 0; i < 200'000; ++i)
            state.nodes[1].log.append(entry);
        map.update(state, columns);
        compareWithAFreshOne(map, state);
        QCOMPARE(map.lanes()[1].differsFrom, Index(700'000));
        map.update(all, columns); // the playhead goes back
        compareWithAFreshOne(map, all);
        QCOMPARE(map.lanes()[1].differsFrom, Index());
    }

    void whatASnapshotHidIsReadWhenItComesToLight()
    {
        ClusterState state = all;
        state.nodes.resize(3);
        state.nodes[1].log.compactTo(Index(600'000));
        Minimap map;
        map.update(state, columns);
        QCOMPARE(map.lanes()[1].snapshotTo, Index(600'000));
        QCOMPARE(map.lanes()[1].differsFrom, Index());
        ClusterState earlier = all;
        earlier.nodes.resize(3);
        map.update(earlier, columns);
        compareWithAFreshOne(map, earlier);
        QCOMPARE(map.lanes()[1].terms.front(), Term(1));
    }

    void aShortLogHasBroadEntries()
    {
        ClusterState state = longLogs(3, 10);
        Minimap map;
        map.update(state, columns);
        QCOMPARE(map.capacity(), std::uint64_t{16});
        QCOMPARE(map.lanes()[0].terms.size(), std::size_t{250});
        QCOMPARE(map.lanes()[0].terms.front(), Term(1));
        QCOMPARE(map.lanes()[0].terms.back(), Term(10));
        QCOMPARE(map.indexAt(0), Index(1));
        QCOMPARE(map.indexAt(26), Index(2));
        QCOMPARE(map.indexAt(399), Index(10)); // the last there is
        state.nodes[0].log = Log();
        map.update(state, columns);
        QVERIFY(map.lanes()[0].terms.empty());
    }

    void theFirstDifferenceIsFound_data()
    {
        QTest::addColumn<QVector<int>>("mine");
        QTest::addColumn<QVector<int>>("others");
        QTest::addColumn<int>("first");
        QTest::newRow("equal") << QVector<int>{1, 1, 2} << QVector<int>{1, 1, 2} << 0;
        QTest::newRow("shorter") << QVector<int>{1, 1} << QVector<int>{1, 1, 2} << 0;
        QTest::newRow("longer") << QVector<int>{1, 1, 2, 2} << QVector<int>{1, 1} << 3;
        QTest::newRow("other tail") << QVector<int>{1, 1, 2, 2} << QVector<int>{1, 1, 3, 3, 3} << 3;
        QTest::newRow("other from the beginning") << QVector<int>{1} << QVector<int>{2, 2} << 1;
        QTest::newRow("empty") << QVector<int>{} << QVector<int>{2, 2} << 0;
        QTest::newRow("against an empty one") << QVector<int>{1} << QVector<int>{} << 1;
    }

    void theFirstDifferenceIsFound()
    {
        QFETCH(QVector<int>, mine);
        QFETCH(QVector<int>, others);
        QFETCH(int, first);
        const auto logOf = [](const QVector<int>& terms) {
            Log log;
            for (const int term : terms)
                log.append(entryOf(static_cast<std::uint64_t>(term)));
            return log;
        };
        QCOMPARE(firstDifference(logOf(mine), logOf(others)), Index(static_cast<std::uint64_t>(first)));
    }

private:
    ClusterState all;
};

RAFTARIUM_TEST(MinimapTest, QCoreApplication)

} // namespace tst_minimap

#include "tst_minimap.moc"
