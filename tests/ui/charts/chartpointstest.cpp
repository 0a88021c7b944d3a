// SPDX-License-Identifier: MIT
#include "tests/support/testclass.h"
#include "ui/charts/chartpoints.h"

#include <QTest>

namespace chartpointstest {

using namespace ui::charts;
using raft::NodeId;
using raft::Term;
using raft::Time;
using namespace std::chrono_literals;

class ChartPointsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void stepsAreRound_data()
    {
        QTest::addColumn<double>("atLeast");
        QTest::addColumn<double>("step");
        QTest::newRow("0") << 0.0 << 1.0;
        QTest::newRow("1") << 1.0 << 1.0;
        QTest::newRow("1.1") << 1.1 << 2.0;
        QTest::newRow("0.03") << 0.03 << 0.05;
        QTest::newRow("70") << 70.0 << 100.0;
    }

    void stepsAreRound()
    {
        QFETCH(double, atLeast);
        QFETCH(double, step);
        QVERIFY(qFuzzyCompare(niceStep(atLeast), step));
    }

    void theWholeWindowRestsWhileTheRunGrows()
    {
        const Window window = wholeWindow(41s);
        QCOMPARE(window.from, Time(0));
        QVERIFY(window.to >= 41s && window.to <= 50s);
        QCOMPARE(wholeWindow(41s + 100ms), window);
        QVERIFY(wholeWindow(0s).to >= 1s);
    }

    void theScaleHasAirAboveAndWholeNumbersWhereAsked()
    {
        const Scale scale = scaleFor(3, true);
        QCOMPARE(scale.step, 1.0);
        QCOMPARE(scale.top, 3.5);
        QVERIFY(scaleFor(0, true).top >= 1);
        QVERIFY(scaleFor(0, false).top >= 1);
        QVERIFY(scaleFor(0.2, false).top > 0.2 && scaleFor(0.2, false).top < 0.4);
        QVERIFY(scaleFor(97, false).top > 97);
        for (const double highest : {6.0, 52.0, 1'069.0}) // in a low chart, too, most of the height is used
            QVERIFY(highest / scaleFor(highest, false, 2).top > 0.65);
    }

    void aStaircaseHoldsAValueUntilTheNext()
    {
        Track track;
        track.add(1s, 1);
        track.add(3s, 2);
        QCOMPARE(staircase(track, {0s, 10s}, 5s), (QList<QPointF>{{1, 1}, {3, 1}, {3, 2}, {5, 2}}));
        QCOMPARE(staircase(track, {2s, 4s}, 5s), (QList<QPointF>{{2, 1}, {3, 1}, {3, 2}, {4, 2}}));
        QCOMPARE(staircase(track, {4s, 10s}, 5s), (QList<QPointF>{{4, 2}, {5, 2}}));
        QVERIFY(staircase(track, {0s, 10s}, 500ms).isEmpty());
        QVERIFY(staircase(Track(), {0s, 10s}, 5s).isEmpty());
    }

    void aLongStaircaseIsThinnedAndEndsWhereItShould()
    {
        Track track;
        for (int i = 0; i < 2'000; ++i)
            track.add(Time(i * 1'000), i);
        const QList<QPointF> points = staircase(track, {0s, 2s}, 2s, 100);
        QVERIFY(points.size() <= 2 * 100 + 2);
        QCOMPARE(points.last(), QPointF(2, 1'999));
    }

    void theExtremesFollowWhicheverNodeIsAheadOrBehind()
    {
        Track one, other;
        one.add(0s, 1);
        one.add(6s, 9);
        other.add(2s, 4);
        for (const std::size_t most : {2U, 400U}) {
            const Extremes extremes = extremesOf({&one, &other}, {0s, 10s}, 8s, most);
            QCOMPARE(extremes.lowest.valueAt(1s), 1.0); // The other node has not joined yet.
            QCOMPARE(extremes.highest.valueAt(2s), most > 2 ? 4.0 : 1.0);
            QCOMPARE(extremes.highest.valueAt(8s), 9.0);
            QCOMPARE(extremes.lowest.valueAt(8s), 4.0);
        }
    }

    void layersStandOnEachOther()
    {
        Counts counts;
        for (int i = 0; i < 100; ++i) { // 100 heartbeats and 50 appends a second
            counts.add(Time(i * 10'000), Traffic::Heartbeats);
            if (i % 2 == 0)
                counts.add(Time(i * 10'000), Traffic::Appends);
        }
        const Layers layers = layersOf(counts, {0s, 1s}, 1s);
        const auto& beats = layers.upper[static_cast<std::size_t>(Traffic::Heartbeats)];
        const auto& appends = layers.upper[static_cast<std::size_t>(Traffic::Appends)];
        QVERIFY(beats.size() >= 5);
        QCOMPARE(beats.size(), appends.size());
        for (qsizetype i = 0; i < beats.size(); ++i) {
            QVERIFY(std::abs(beats[i].y() - 100) < 15);
            QVERIFY(std::abs(appends[i].y() - beats[i].y() - 50) < 15);
        }
        QVERIFY(std::abs(layers.highest - 150) < 15);
        const auto rates = ratesAt(counts, {0s, 1s}, 500ms);
        QVERIFY(std::abs(rates[static_cast<std::size_t>(Traffic::Appends)] - 50) < 15);
    }

    void aColumnThatHasJustBegunIsNotDrawn()
    {
        Counts counts;
        for (int i = 0; i < 60; ++i)
            counts.add(Time(i * 100'000), Traffic::Heartbeats);
        const Layers layers = layersOf(counts, {0s, 6s}, 5'950ms);
        QVERIFY(!layers.upper[0].isEmpty());
        QVERIFY(Time(static_cast<std::int64_t>(layers.upper[0].last().x() * 1e6)) + layers.column / 2 <= 5'950ms);
    }

    void aRibbonForEveryColourOfTheCycle()
    {
        const std::vector<LeaderSpan> reigns{{0s, std::nullopt, {}}, {1s, NodeId("S1"), Term(1)}, {3s, std::nullopt, {}}, {4s, NodeId("S2"), Term(9)}};
        const auto all = ribbons(reigns, {0s, 10s}, 5s, 8);
        QCOMPARE(all.size(), std::size_t{8});
        QCOMPARE(all[0], (QList<QPointF>{{1, 0}, {1, 1}, {3, 1}, {3, 0}, {4, 0}, {4, 1}, {5, 1}, {5, 0}}));
        QVERIFY(all[1].isEmpty());
    }

    void theTimeWithoutALeaderIsSummedUp()
    {
        const std::vector<LeaderSpan> reigns{{0s, std::nullopt, {}}, {1s, NodeId("S1"), Term(1)}, {3s, std::nullopt, {}}, {4s, NodeId("S2"), Term(9)}};
        QCOMPARE(outageCurve(reigns, {0s, 10s}, 5s), (QList<QPointF>{{0, 0}, {1, 1}, {3, 1}, {4, 2}, {5, 2}}));
        QCOMPARE(outageCurve(reigns, {3'500ms, 10s}, 5s), (QList<QPointF>{{3.5, 1.5}, {4, 2}, {5, 2}})); // the beginning counts too
        QVERIFY(outageCurve(reigns, {6s, 10s}, 5s).isEmpty());
    }

    void aDistributionIsMeasuredByItsMostFrequentStep()
    {
        Durations histogram;
        QVERIFY(distribution(histogram, 24).empty());
        for (int i = 0; i < 10; ++i)
            histogram.add(3'500us);
        histogram.add(20'500us);
        const std::vector<double> shares = distribution(histogram, 24);
        QCOMPARE(shares.size(), std::size_t{24});
        QCOMPARE(shares[3], 1.0); // the step from 3 to 4 ms
        QCOMPARE(shares[20], 0.1);
        QCOMPARE(shares[0], 0.0);
    }
};

RAFTARIUM_TEST(ChartPointsTest, QCoreApplication)

} // namespace chartpointstest

#include "chartpointstest.moc"
