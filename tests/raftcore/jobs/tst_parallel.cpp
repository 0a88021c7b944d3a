// SPDX-License-Identifier: MIT
#include <QtTest>

#include "raftcore/jobs/parallel.h"
#include "tests/support/testclass.h"

#include <algorithm>

namespace tst_parallel {

using raft::parallelFor;

class ParallelTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void callsEveryIndexOnce()
    {
        for (const std::uint64_t jobs : {0U, 1U, 4U}) {
            for (const std::size_t count : {0U, 1U, 3U, 1'000U}) {
                std::vector<int> calls(count);
                QVERIFY(parallelFor(count, jobs, [&](std::uint64_t k) { return ++calls.at(k) == 1; }));
                QCOMPARE(calls, std::vector(count, 1));
            }
        }
    }

    void oneJobRunsInOrderOnTheCallersThreadUntilItStops()
    {
        std::vector<std::uint64_t> called;
        QVERIFY(!parallelFor(10, 1, [&](std::uint64_t k) {
            called.push_back(k);
            return k < 2 && QThread::currentThread() == thread();
        }));
        QCOMPARE(called, (std::vector<std::uint64_t>{0, 1, 2}));
    }

    // A soak relies on this to report the lowest seed that fails.
    void aStopSkipsNoLowerIndex()
    {
        constexpr std::size_t firstStop = 500, jobs = 4;
        std::vector<int> calls(2 * firstStop);
        QVERIFY(!parallelFor(calls.size(), jobs,
                             [&](std::uint64_t k) { return ++calls[k] == 1 && k < firstStop; }));
        QVERIFY(std::ranges::is_sorted(calls, std::greater()));
        QCOMPARE(calls[firstStop], 1);
        QCOMPARE(calls[firstStop + jobs], 0);
    }

    // This would hang if the calls did not overlap, or if a thread took a higher index before a lower one.
    void aCallMayWaitForLowerOnes()
    {
        constexpr std::uint64_t jobs = 3;
        std::atomic<std::uint64_t> begun = 0, done = 0;
        QVERIFY(parallelFor(30, jobs, [&](std::uint64_t k) {
            for (++begun; begun < jobs || done != k;)
                std::this_thread::yield();
            return done++ == k;
        }));
    }
};

RAFTARIUM_TEST(ParallelTest, QCoreApplication)

} // namespace tst_parallel

#include "tst_parallel.moc"
